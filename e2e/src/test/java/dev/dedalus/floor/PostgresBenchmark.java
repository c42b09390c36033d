package dev.dedalus.floor;

import dev.dedalus.load.Targets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares a service over HTTP with the same logic as a stored function in PostgreSQL. Both have
 * three copies, and acknowledge a write once two have fsynced it. It needs wrk, and {@code
 * -Dpostgres=} names the directory with PostgreSQL's programs.
 */
class PostgresBenchmark {
  private static final int ROUNDS = 3;
  private static final int SECONDS = 8;
  private static final int FIRST_WARM_UP_SECONDS = 90;
  private static final int WARM_UP_SECONDS = 20;
  private static final int POSTGRES_WARM_UP_SECONDS = 4;

  private record Round(double own, double postgres) {
    double ratio() {
      return own / postgres;
    }
  }

  @Test
  void aServiceKeepsUpWithAStoredFunction(@TempDir Path ours, @TempDir Path theirs)
      throws Exception {
    List<String> missed = new ArrayList<>();
    try (Postgres postgres = new Postgres(Path.of(System.getProperty("postgres", "")), theirs);
        LocalStore shop =
            new LocalStore(SideBySide.ROOT, ShopLoad.FILES.resolve("shop.ded"), ours, "--base")) {
      postgres.start();
      System.err.println(postgres.version());
      int warmUp = FIRST_WARM_UP_SECONDS;
      for (ShopLoad load : ShopLoad.ALL) {
        var _ = load.overHttp(shop.router(), warmUp);
        var _ = postgres.drive(load, POSTGRES_WARM_UP_SECONDS);
        warmUp = WARM_UP_SECONDS;
        if (medianRatio(load, shop, postgres) < load.ratioMin()) {
          missed.add(load.name());
        }
      }
    }
    Targets.check(missed.isEmpty(), "the loads that miss their target are " + missed);
  }

  private static double medianRatio(ShopLoad load, LocalStore shop, Postgres postgres)
      throws Exception {
    List<Round> rounds = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      rounds.add(new Round(load.overHttp(shop.router(), SECONDS), postgres.drive(load, SECONDS)));
    }
    rounds.sort(Comparator.comparingDouble(Round::ratio));
    Round median = rounds.get(ROUNDS / 2);
    System.err.printf(
        Locale.ROOT,
        "| %s | %,.0f | %,.0f | %.2f | %.2f to %.2f |%n",
        load.name(),
        median.own(),
        median.postgres(),
        median.ratio(),
        rounds.getFirst().ratio(),
        rounds.getLast().ratio());
    return median.ratio();
  }
}
