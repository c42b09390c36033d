package dev.dedalus.cli.lsp;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionList;
import org.eclipse.lsp4j.CompletionOptions;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.DefinitionParams;
import org.eclipse.lsp4j.DidChangeConfigurationParams;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidChangeWatchedFilesParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.DidSaveTextDocumentParams;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializeResult;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.LocationLink;
import org.eclipse.lsp4j.MarkupContent;
import org.eclipse.lsp4j.MarkupKind;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.MessageType;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.ServerInfo;
import org.eclipse.lsp4j.TextDocumentPositionParams;
import org.eclipse.lsp4j.TextDocumentSyncKind;
import org.eclipse.lsp4j.TextDocumentSyncOptions;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.launch.LSPLauncher;
import org.eclipse.lsp4j.services.LanguageClient;
import org.eclipse.lsp4j.services.LanguageServer;
import org.eclipse.lsp4j.services.TextDocumentService;
import org.eclipse.lsp4j.services.WorkspaceService;

/**
 * Connects an editor to its open {@link Document}s. One thread handles all messages, in their
 * order.
 */
public final class DedalusLanguageServer implements LanguageServer {
  /** The edits within this time share one check. */
  private static final long CHECK_DELAY_MILLIS = 200;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private final Map<String, Document> documents = new HashMap<>();
  private final Set<Document> unchecked = new HashSet<>();
  private final CompletableFuture<LanguageClient> editor = new CompletableFuture<>();
  private final CountDownLatch ended = new CountDownLatch(1);
  private final TextDocumentService texts = new Texts();
  private volatile boolean isShutDown;

  private DedalusLanguageServer() {}

  /** Serves an editor until it leaves, and returns whether it has asked for a shutdown before. */
  public static boolean serve(InputStream in, OutputStream out) throws InterruptedException {
    DedalusLanguageServer server = new DedalusLanguageServer();
    ExecutorService reader =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    Launcher<LanguageClient> launcher =
        LSPLauncher.createServerLauncher(server, in, out, reader, messages -> messages);
    server.editor.complete(launcher.getRemoteProxy());
    var _ = launcher.startListening();
    // The reader's thread gets to this task when the input has ended.
    reader.execute(server::exit);
    server.ended.await();
    return server.isShutDown;
  }

  @Override
  public CompletableFuture<InitializeResult> initialize(InitializeParams params) {
    TextDocumentSyncOptions sync = new TextDocumentSyncOptions();
    sync.setOpenClose(true);
    sync.setChange(TextDocumentSyncKind.Full);
    sync.setSave(true);
    ServerCapabilities capabilities = new ServerCapabilities();
    capabilities.setTextDocumentSync(sync);
    capabilities.setHoverProvider(true);
    capabilities.setDefinitionProvider(true);
    capabilities.setCompletionProvider(new CompletionOptions(false, List.of()));
    return CompletableFuture.completedFuture(
        new InitializeResult(capabilities, new ServerInfo("dedalus")));
  }

  @Override
  public CompletableFuture<Object> shutdown() {
    isShutDown = true;
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void exit() {
    ended.countDown();
  }

  @Override
  public TextDocumentService getTextDocumentService() {
    return texts;
  }

  @Override
  public WorkspaceService getWorkspaceService() {
    return new WorkspaceService() {
      @Override
      public void didChangeConfiguration(DidChangeConfigurationParams params) {}

      @Override
      public void didChangeWatchedFiles(DidChangeWatchedFilesParams params) {
        checkAll();
      }
    };
  }

  /** Any document can include the file that has changed on disk. */
  private void checkAll() {
    thread.execute(() -> documents.values().forEach(this::checkSoon));
  }

  private void checkSoon(Document document) {
    if (unchecked.add(document)) {
      var _ = thread.schedule(() -> check(document), CHECK_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void check(Document document) {
    try {
      if (unchecked.remove(document)) {
        editor
            .join()
            .publishDiagnostics(new PublishDiagnosticsParams(document.uri(), document.check()));
      }
    } catch (RuntimeException defect) {
      editor
          .join()
          .logMessage(
              new MessageParams(
                  MessageType.Error,
                  "internal error while checking " + document.uri() + ": " + defect));
    }
  }

  private final class Texts implements TextDocumentService {
    private void setText(String uri, String text) {
      thread.execute(() -> {
        Document document = documents.computeIfAbsent(uri, Document::new);
        document.setText(text);
        checkSoon(document);
      });
    }

    private <T> CompletableFuture<T> ask(
        TextDocumentPositionParams place, Function<Document, T> question) {
      String uri = place.getTextDocument().getUri();
      return CompletableFuture.supplyAsync(
          () -> question.apply(documents.getOrDefault(uri, new Document(uri))), thread);
    }

    @Override
    public void didOpen(DidOpenTextDocumentParams params) {
      setText(params.getTextDocument().getUri(), params.getTextDocument().getText());
    }

    @Override
    public void didChange(DidChangeTextDocumentParams params) {
      params
          .getContentChanges()
          .forEach(change -> setText(params.getTextDocument().getUri(), change.getText()));
    }

    @Override
    public void didSave(DidSaveTextDocumentParams params) {
      checkAll();
    }

    @Override
    public void didClose(DidCloseTextDocumentParams params) {
      String uri = params.getTextDocument().getUri();
      thread.execute(() -> {
        unchecked.remove(documents.remove(uri));
        editor.join().publishDiagnostics(new PublishDiagnosticsParams(uri, List.of()));
      });
    }

    @Override
    public CompletableFuture<Hover> hover(HoverParams params) {
      return ask(
          params,
          document ->
              document
                  .describe(params.getPosition())
                  .map(text ->
                      new Hover(
                          new MarkupContent(MarkupKind.MARKDOWN, "```dedalus\n" + text + "\n```")))
                  .orElse(null));
    }

    @Override
    public CompletableFuture<Either<List<? extends Location>, List<? extends LocationLink>>>
        definition(DefinitionParams params) {
      return ask(params, document -> Either.forLeft(document.definitions(params.getPosition())));
    }

    @Override
    public CompletableFuture<Either<List<CompletionItem>, CompletionList>> completion(
        CompletionParams params) {
      return ask(params, document -> Either.forLeft(document.completions(params.getPosition())));
    }
  }
}
