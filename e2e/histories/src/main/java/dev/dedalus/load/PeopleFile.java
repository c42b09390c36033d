package dev.dedalus.load;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A CSV file of people for {@code dedalus call --from}, and the rows that it must give. */
public record PeopleFile(Path path, int count) {
  /** Writes the file as a spreadsheet would. */
  public static PeopleFile write(Path path, int count) throws IOException {
    try (BufferedWriter out = Files.newBufferedWriter(path)) {
      out.write("\ufeffOur users\r\nEmail;Name;ZIP\r\n");
      for (int i = 0; i < count; i++) {
        out.write("u" + i + "@example.org;Zoë, " + i + ";" + i % 10_000 + "\r\n");
      }
    }
    return new PeopleFile(path, count);
  }

  /** Whether a command has recorded the outcomes of half of the rows. */
  public boolean isHalfSent() {
    try {
      return Pattern.compile("\"done\":(\\d+)")
          .matcher(Files.readString(Path.of(path + ".progress")))
          .results()
          .anyMatch(done -> Long.parseLong(done.group(1)) >= count / 2);
    } catch (IOException notYet) {
      return false;
    }
  }

  /** Requires that some JSON lines have each person once, and written once. */
  public void requireExport(Stream<String> lines) {
    Set<String> missing =
        IntStream.range(0, count)
            .mapToObj(i ->
                "{\"email\":\"u"
                    + i
                    + "@example.org\",\"name\":\"Zoë, "
                    + i
                    + "\",\"zip\":"
                    + i % 10_000
                    + ",\"writes\":1}")
            .collect(Collectors.toCollection(HashSet::new));
    lines.forEach(line -> {
      if (!missing.remove(line)) {
        throw new AssertionError("a wrong or repeated row: " + line);
      }
    });
    if (!missing.isEmpty()) {
      throw new AssertionError(
          missing.size() + " rows are missing, such as " + missing.iterator().next());
    }
  }
}
