package dev.dedalus.cli.lsp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.encoding.Json;
import dev.dedalus.syntax.Parser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.Position;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentTest {
  private static final String PROGRAM =
"""
program p;
request put(id: int, item: string) -> stored;
reply stored(id: int);
component c {
  include "part.ded" as part;
  item(item, id) :- put{id, item}.
  stored@c(id) :~ put(c, id, _), item(_, id), !part::closed(_).
}
""";

  @TempDir private Path directory = Path.of("");

  private Document open(String name, String text) {
    Document document = new Document(directory.resolve(name).toUri().toString());
    document.setText(text);
    return document;
  }

  private static Position at(String text, String part) {
    String before = text.substring(0, text.indexOf(part));
    return new Position(
        (int) before.chars().filter(one -> one == '\n').count(),
        before.length() - before.lastIndexOf('\n') - 1);
  }

  private static List<String> completions(Document document, Position at) {
    return document.completions(at).stream().map(CompletionItem::getLabel).toList();
  }

  @Test
  void namesLeadToTheirTypesAndDefinitionsAlsoWhileTheTextIsInvalid() throws IOException {
    Path part = Files.writeString(directory.resolve("part.ded"), "\ntable closed(why: string);");
    assertEquals(List.of(), open("part.ded", Files.readString(part)).check());
    Document document = open("p.ded", PROGRAM);
    var _ = document.check();
    String edited = PROGRAM.replace("_).\n}", "_).\n  more(x) :- put{id, it\n}");
    document.setText(edited);
    assertEquals(Optional.of("item(string, int)"), document.describe(at(edited, "item(_")));
    assertEquals(Optional.empty(), document.describe(at(edited, "item, id)")));
    assertEquals(
        List.of(at(edited, "reply")),
        document.definitions(at(edited, "stored@")).stream()
            .map(one -> one.getRange().getStart())
            .toList());
    assertEquals(
        part.toUri().toString(), document.definitions(at(edited, "closed")).getFirst().getUri());
    assertEquals(List.of("id", "item"), completions(document, at(edited, "it\n")));
    assertTrue(
        completions(document, at(edited, "more"))
            .containsAll(List.of("part::closed", "stored", "lower", "table")));
  }

  @Test
  void everyPrefixOfAProgramCanBeCompleted() {
    for (int end = 0; end < PROGRAM.length(); end++) {
      String typed = PROGRAM.substring(0, end);
      assertFalse(open("p.ded", typed).completions(at(typed + "$", "$")).isEmpty(), typed);
    }
  }

  @Test
  void aProgramInAManifestHasThePositionsOfTheManifest() throws IOException {
    String text =
        Files.readString(Path.of("../crds/samples/users.yaml"))
            .replace("delete people{user}", "/* é😀 */ delete people{usr}")
            .replace("\n", "\r\n");
    Document document = open("users.yaml", text);
    assertEquals(at(text, "usr"), document.check().getFirst().getRange().getStart());
    assertEquals(
        at(text, "table people"),
        document.definitions(at(text, "people{usr")).getFirst().getRange().getStart());
    assertEquals(List.of(), open("pod.yaml", "kind: Pod").check());
  }

  @Test
  void theTextMateGrammarHasEveryKeyword() throws IOException {
    List<String> patterns =
        Json.MAPPER
            .readTree(Path.of("../editors/vscode/dedalus.tmLanguage.json").toFile())
            .path("patterns")
            .valueStream()
            .filter(rule -> rule.has("match"))
            .map(rule -> rule.path("match").asText())
            .toList();
    assertEquals(
        List.of(),
        Parser.keywords().stream()
            .filter(word ->
                patterns.stream()
                    .noneMatch(
                        pattern -> Pattern.compile(pattern).matcher(word + " x").lookingAt()))
            .toList());
  }
}
