package dev.dedalus.stored;

import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Declaration.Role;
import dev.dedalus.syntax.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The roles of the tables of library revisions 1 to 3, which predate the {@code log} and {@code
 * durable} declarations. A file is recognized by the names of its tables, under any prefix.
 */
public final class ReleasedRoles {
  /** A file is present if all of {@code marks} are. A revision may lack its other tables. */
  private record LibraryFile(String marks, Map<Role, String> roles) {}

  private static final List<LibraryFile> FILES =
      List.of(
          // lib/paxos/acceptor.ded
          new LibraryFile(
              "accepted base promised room since",
              Map.of(
                  Role.START, "base",
                  Role.DURABLE, "joined promised since room accepted entered studies origin")),
          // lib/paxos/machine.ded and lib/paxos/replica.ded
          new LibraryFile(
              "at log answered done joined",
              Map.of(
                  Role.POSITION, "at",
                  Role.START, "trimmed log",
                  Role.TRANSFER, "pulling",
                  Role.DURABLE,
                      "joined answered lows session era outcome horizon floor pulled newest refused skipped")),
          // raft.ded
          new LibraryFile(
              "applied base installing log tail term voted floor",
              Map.of(
                  Role.POSITION, "applied",
                  Role.START, "base",
                  Role.TRANSFER, "installing",
                  Role.STATE, "data",
                  Role.DURABLE, "term voted floor log tail replies session era")));

  private ReleasedRoles() {}

  /** Returns the roles among the tables of one component. */
  public static List<Declaration.TableRole> of(Collection<String> tables) {
    List<Declaration.TableRole> roles = new ArrayList<>();
    List<String> prefixes =
        tables.stream()
            .map(name -> name.substring(0, name.lastIndexOf(':') + 1))
            .distinct()
            .toList();
    for (String prefix : prefixes) {
      for (LibraryFile file : FILES) {
        if (names(prefix, file.marks()).allMatch(tables::contains)) {
          new TreeMap<>(file.roles())
              .forEach((role, names) ->
                  roles.add(
                      new Declaration.TableRole(
                          role,
                          names(prefix, names).filter(tables::contains).toList(),
                          Span.NONE)));
        }
      }
    }
    return List.copyOf(roles);
  }

  private static Stream<String> names(String prefix, String names) {
    return Arrays.stream(names.split(" ")).map(prefix::concat);
  }
}
