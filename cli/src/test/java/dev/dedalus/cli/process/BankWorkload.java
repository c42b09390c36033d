package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.load.RetryingClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Deposits and transfers: each account has what the answers say, so no money is lost or doubled.
 */
final class BankWorkload implements CheckedWorkload {
  private static final int ACCOUNTS = 12;
  private static final int AMOUNT_MAX = 10;

  private final RetryingClient service;
  private final Map<String, Long> expected = new ConcurrentSkipListMap<>();
  private final AtomicLong deposited = new AtomicLong();
  private final AtomicLong done = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();

  BankWorkload(RetryingClient service) {
    this.service = service;
    for (int account = 0; account < ACCOUNTS; account++) {
      expected.put("account" + account, 0L);
    }
  }

  @Override
  public void ask(int client, SplittableRandom random) throws Exception {
    int source = random.nextInt(ACCOUNTS);
    long amount = random.nextInt(1, AMOUNT_MAX);
    if (random.nextBoolean()) {
      if (isDone("deposit", Map.of("account", "account" + source, "amount", amount))) {
        deposited.addAndGet(amount);
        expected.merge("account" + source, amount, Long::sum);
      }
      return;
    }
    String from = "account" + source;
    String to = "account" + (source + random.nextInt(1, ACCOUNTS)) % ACCOUNTS;
    if (isDone("transfer", Map.of("source", from, "target", to, "amount", amount))) {
      expected.merge(from, -amount, Long::sum);
      expected.merge(to, amount, Long::sum);
    }
  }

  private boolean isDone(String request, Map<String, ?> fields) throws Exception {
    String reply = ask(request, fields).path("reply").asText();
    (reply.equals("done") ? done : refused).incrementAndGet();
    return reply.equals("done");
  }

  /** {@code twopc} replies {@code busy} while a transfer has locked the account. */
  private JsonNode ask(String request, Map<String, ?> fields) throws Exception {
    return service.ask(request, fields, reply -> !reply.path("reply").asText().equals("busy"));
  }

  @Override
  public String check(Path folder) throws Exception {
    Map<String, Long> found = new TreeMap<>();
    for (String account : expected.keySet()) {
      JsonNode reply = ask("balance", Map.of("account", account));
      found.put(account, reply.path("fields").path("amount").asLong());
    }
    Files.writeString(
        folder.resolve("balances.txt"), "expected " + expected + "\nfound    " + found + "\n");
    assertEquals(new TreeMap<>(expected), found);
    long sum = found.values().stream().mapToLong(Long::longValue).sum();
    assertEquals(deposited.get(), sum);
    return "%s done, %s refused, %s deposited and %d there"
        .formatted(done, refused, deposited, sum);
  }
}
