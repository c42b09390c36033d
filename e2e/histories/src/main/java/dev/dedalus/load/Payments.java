package dev.dedalus.load;

import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;

/**
 * Payments in the sample {@code bank}, with a model of all balances. Each client pays from an
 * account that receives only refunds, so its balance tells how many of its payments a backup has.
 */
public final class Payments implements Load.Workload {
  /** The number of clients. */
  public static final int CLIENTS = 8;

  private static final int ACCOUNTS = 32;
  private static final long GIFT = 1_000_000_000;
  private static final Duration DRAIN_MAX = Duration.ofMinutes(2);

  private final RetryingClient http;
  private final Queue<Payment> accepted = new ConcurrentLinkedQueue<>();

  private record Payment(int payer, int payee, int cents) {}

  /** Opens the accounts, and waits for their gifts. The client must use idempotency keys. */
  public Payments(RetryingClient http) throws Exception {
    this.http = http;
    Load.complete(
        CLIENTS,
        ACCOUNTS,
        (_, account) -> http.ask("open", Map.of("account", account, "owner", "")));
    requireAll();
  }

  /** Returns the sample's text with a gift that covers all payments. */
  public static String funded(String sample) {
    return sample.replace("m + 100}", "m + " + GIFT + "}");
  }

  @Override
  public void ask(int client, SplittableRandom random) throws Exception {
    Payment payment =
        new Payment(client - 1, random.nextInt(CLIENTS, ACCOUNTS + 4), random.nextInt(1, 1000));
    http.ask(
        "pay",
        Map.of("account", payment.payer(), "payee", payment.payee(), "cents", payment.cents()));
    if (payment.payee() < ACCOUNTS) {
      accepted.add(payment);
    }
  }

  /** Returns the number of accepted payments to existing accounts. */
  public int count() {
    return accepted.size();
  }

  /** Waits until the messages have drained, and compares every balance with the model. */
  public void requireAll() throws Exception {
    requireFirst(count(), http);
  }

  /**
   * The same for a restored bank, which must have the first payments, and may have some later ones
   * of each client.
   */
  public void requireFirst(int required, RetryingClient bank) throws Exception {
    long[] actual = new long[ACCOUNTS];
    for (long start = System.nanoTime();
        LongStream.of(actual).sum() < GIFT * ACCOUNTS
            && System.nanoTime() - start < DRAIN_MAX.toNanos(); ) {
      Load.complete(
          CLIENTS,
          ACCOUNTS,
          (_, account) ->
              actual[account] =
                  bank.ask("balance", Map.of("account", account)).at("/fields/cents").asLong());
    }
    long[] expected = LongStream.generate(() -> GIFT).limit(ACCOUNTS).toArray();
    int number = 0;
    for (Payment payment : accepted) {
      if (number++ < required || expected[payment.payer()] > actual[payment.payer()]) {
        expected[payment.payer()] -= payment.cents();
        expected[payment.payee()] += payment.cents();
      }
    }
    int accounts = bank.ask("totals", Map.of()).at("/fields/accounts").asInt();
    if (!Arrays.equals(expected, actual) || accounts != ACCOUNTS) {
      throw new AssertionError(
          "expected %s, but %d accounts have %s"
              .formatted(Arrays.toString(expected), accounts, Arrays.toString(actual)));
    }
  }
}
