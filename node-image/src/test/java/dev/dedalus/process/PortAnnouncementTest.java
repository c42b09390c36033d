package dev.dedalus.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** The line is a released format, which the command of another release may read. */
class PortAnnouncementTest {
  @Test
  void everyPortKeepsItsName() {
    String line =
        """
        {"name":"a","port":1,"healthPort":2,"clientPort":3,"copyPort":4,"controlPort":5}\
        """;
    PortAnnouncement ports =
        new PortAnnouncement("a", 1, 2, OptionalInt.of(3), OptionalInt.of(4), OptionalInt.of(5));
    assertEquals(line, ports.write());
    assertEquals(Optional.of(ports), PortAnnouncement.read(line));
  }
}
