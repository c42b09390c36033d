package dev.dedalus.floor;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * What samples have cost in units of their hand-written leaders, by the family of the processor:
 * between families the same code differs by far more than a tenth.
 */
final class StoredRatios {
  private static final Path FILE =
      Path.of("src/test/resources/dev/dedalus/floor/floor-benchmark.json");
  private static final Path PROCESSORS = Path.of("/proc/cpuinfo");

  private StoredRatios() {}

  /**
   * The ratio of a sample on this machine's family; 0 where there is none.
   *
   * @param measured is stored first, with {@code -Daccept=true}
   */
  static double of(String sample, double measured) throws IOException {
    ObjectNode all = (ObjectNode) new JsonMapper().readTree(FILE.toFile());
    if (Boolean.getBoolean("accept")) {
      all.withObjectProperty(family()).put(sample, Math.round(measured * 10) / 10.0);
      Files.writeString(FILE, all.toPrettyString() + "\n");
    }
    return all.path(family()).path(sample).doubleValue();
  }

  /** The first two words of the model's name, or the architecture where there is none. */
  private static String family() throws IOException {
    String described = Files.isReadable(PROCESSORS) ? Files.readString(PROCESSORS) : "";
    return described
        .lines()
        .filter(line -> line.startsWith("model name"))
        .findFirst()
        .map(line -> line.substring(line.indexOf(':') + 1).strip().split(" +", -1))
        .map(words -> Arrays.stream(words).limit(2).collect(Collectors.joining(" ")))
        .orElse(System.getProperty("os.arch"));
  }
}
