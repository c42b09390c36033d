package dev.dedalus.cli.overload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** The service {@code seats.ded}. All its requests here have the same key, and so share a shard. */
final class Seats {
  static final Request MARK = Request.of("mark", "show", "s");
  static final Request HAS = Request.of("has", "show", "s");
  static final Request OPEN_TOO_MANY = Request.of("open", "show", "s", "seats", 2_000_000);

  /**
   * A command and a read with a large range, and both with a join that is slow after {@link #fill}.
   */
  static final List<Request> TOO_HEAVY =
      List.of(
          OPEN_TOO_MANY,
          Request.of("first_free", "show", "s", "upto", 2_000_000),
          Request.of("drop_twins", "show", "s"),
          Request.of("find_twins", "show", "s"));

  private Seats() {}

  static Manifest manifest() throws IOException {
    return Manifest.inline(
        "seats",
        Files.readString(Path.of("src/test/resources/dev/dedalus/cli/overload/seats.ded")));
  }

  /** Stores 100,000 guests. */
  static void fill(Deployment service) {
    for (int first = 0; first < 100_000; first += 10_000) {
      List<String> emails =
          IntStream.range(first, first + 10_000).mapToObj(i -> i + "@example.com").toList();
      service.askUntilServed(Request.of("invite", "show", "s", "emails", emails));
    }
  }

  /** Starts clients with light reads and writes, which must get no error. */
  static Clients ordinaryClients(Deployment service, int count) {
    return new Clients(service, count, i -> i % 2 == 0 ? MARK : HAS, "done", "counted");
  }
}
