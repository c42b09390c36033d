package dev.dedalus.equivalence.protocols;

import dev.dedalus.certificate.CertificateChecker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Generates a store whose rules join tables with a key and tables without one in any direction.
 * Every step ends, because a rule reads only earlier relations unless a request triggers it. The
 * requests {@code put} and {@code get} have the key.
 */
public final class LinkedProgramText {
  private static final String START =
      """
      program linked;
      request raise(id: int, x: int) -> done;
      request bar(id: int, x: int) -> done;
      request put(id: int, k: int, v: int) -> done;
      request get(id: int, k: int) -> done, page;
      reply done(id: int, x: int);
      reply page(id: int | v: int);
      channel ask(k: int, v: int);
      channel note(x: int);
      channel list(x: int | v: int);
      component peer {
        table seen(x: int);
        seen(k) :- ask(k, _).
        seen(x) :- note(x).
        seen(x) :- list(x).
      }
      """;
  private static final List<String> REQUESTS =
      List.of(
          "put(c, id, k, v)",
          "put(c, id, k, v)",
          "put(c, id, k, v)",
          "get(c, id, k)",
          "raise(c, id, k)",
          "raise(c, id, x)",
          "bar(c, id, x)");

  private final SplittableRandom random;
  private final double crossing;
  private final boolean readsClock;
  private final StringBuilder text = new StringBuilder();
  private final List<Shape> relations;
  private final List<String> events = new ArrayList<>(REQUESTS);

  /** A local relation. One with the key has it in its first column. */
  private record Shape(String name, int arity, boolean hasKey, boolean isTable) {}

  private LinkedProgramText(long seed, boolean mayReadClock) {
    this.random = new SplittableRandom(seed);
    this.crossing = any(List.of(0.03, 0.15, 0.4));
    this.readsClock = mayReadClock && chance(0.3);
    this.relations =
        new ArrayList<>(
            List.of(
                new Shape("s", 2, true, true),
                new Shape("t", 2, true, true),
                new Shape("u", 2, true, false),
                new Shape("p", 1, true, false),
                new Shape("g", 1, false, true),
                new Shape("h", 2, false, true),
                new Shape("w", 1, false, false)));
    Collections.shuffle(relations, random);
  }

  /** Returns a program that reads no clock and may forget rows, or the other way round. */
  public static String of(long seed, boolean mayReadClock) {
    for (long attempt = 0; ; attempt++) {
      String program =
          new LinkedProgramText(1_000 * seed + attempt, mayReadClock).program(!mayReadClock);
      if (CertificateChecker.compile(program, Map.of()).isPresent()) {
        return program;
      }
    }
  }

  private boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }

  private String program(boolean mayForget) {
    if (chance(0.2)) {
      text.append("timer beat every 1s;\n");
      events.add("beat()");
    }
    for (int rank = 0; rank < relations.size(); rank++) {
      Shape relation = relations.get(rank);
      for (int i = chance(0.4) ? 2 : 1; i > 0; i--) {
        derive(relation, rank);
      }
      if (relation.isTable()) {
        declare(relation, rank, mayForget);
      }
    }
    send();
    return START
        + "component store %s {\n%s}\n"
            .formatted(any(List.of("", "", "keeps s, g", "keeps t, g, h", "keeps s, t")), text);
  }

  private void declare(Shape table, int rank, boolean mayForget) {
    String name = table.name();
    String row = table.arity() == 1 ? "a" : "a, b";
    String init = chance(0.3) ? " init (%s)".formatted(table.arity() == 1 ? "1" : "1, 0") : "";
    text.append(
        "table %s(%s)%s".formatted(name, table.arity() == 1 ? "a: int" : "a: int, b: int", init));
    switch (random.nextInt(3)) {
      case 0 ->
          text.append(
              table.arity() == 1
                  ? " keep max(a);\n"
                  : any(
                      table.hasKey()
                          ? List.of(" key (a) keep max(b);\n", " key (a) keep min(b);\n")
                          : List.of(" key (a) keep max(b);\n", " keep max(a);\n")));
      case 1 -> {
        List<String> ends =
            new ArrayList<>(
                table.hasKey() ? List.of("get(_, _, a)", "bar(_, _, b)") : List.of("bar(_, _, a)"));
        relations
            .subList(0, rank)
            .forEach(
                earlier -> ends.add(earlier.name() + (earlier.arity() == 1 ? "(a)" : "(a, _)")));
        text.append(" until %s;\n".formatted(any(ends)));
      }
      default -> {
        text.append(";\n");
        if (mayForget && chance(0.3)) {
          text.append("forget %s(%s) :- bar(_, _, x), a < x.\n".formatted(name, row));
        }
        if (chance(0.5)) {
          events.add(
              "new %s(%s)"
                  .formatted(name, table.hasKey() ? "k, v" : table.arity() == 1 ? "x" : "x, y"));
        }
      }
    }
    if (table.hasKey() && chance(0.25)) {
      text.append("timer late_%s(a) 1s after %s(a, _);\n".formatted(name, name));
      events.add("late_%s(k)".formatted(name));
    }
  }

  private void derive(Shape relation, int rank) {
    boolean isNext = relation.isTable() && chance(0.6);
    Body body = new Body(rank == 0 || chance(relation.isTable() ? 0.85 : 0.4), relation.hasKey());
    body.extend(isNext && body.hasRequest() ? relations : relations.subList(0, rank));
    List<String> columns = new ArrayList<>();
    for (int column = 0; column < relation.arity(); column++) {
      columns.add(column == 0 && relation.hasKey() ? body.key() : body.computed());
    }
    if (!relation.isTable() && (relation.arity() > 1 || !relation.hasKey()) && chance(0.4)) {
      String value = body.value();
      columns.set(
          columns.size() - 1,
          any(List.of("count(%s)", "max(%s)", "sum(%s)", "count(*)", "index()"))
              .replace("%s", value));
    }
    text.append(
        "%s(%s) %s %s.\n"
            .formatted(relation.name(), String.join(", ", columns), isNext ? ":+" : ":-", body));
  }

  private void send() {
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      Body body = new Body(chance(0.75), chance(0.6));
      body.extend(relations);
      String head =
          any(
              List.of(
                  "ask@n(%s, %s)".formatted(body.key(), body.computed()),
                  "ask@n(%s, %s)".formatted(body.key(), body.computed()),
                  "note@n(%s)".formatted(body.value()),
                  "note@n(count(%s))".formatted(body.value()),
                  "list@n(%s | %s)".formatted(body.value(), body.key())));
      text.append("%s :~ %s, peer(n).\n".formatted(head, body));
    }
    for (String request :
        List.of("put(c, id, k, v)", "raise(c, id, x)", "bar(c, id, x)", "get(c, id, k)")) {
      Body body = new Body(request);
      if (chance(0.5)) {
        body.extend(relations);
      }
      text.append(
          (request.startsWith("get") ? "page@c(id | %s)" : "done@c(id, %s)").formatted(body.value())
              + " :~ "
              + body
              + ".\n");
    }
    text.append(
        "page@c(id | 10 + v) :~ get(c, id, k), s(k, v). page@c(id | 20 + v) :~ get(c, id, k), t(k, v).\n");
  }

  /** The items of a rule, and the variables that they bind. */
  private final class Body {
    private final List<String> items = new ArrayList<>();
    private final List<String> bound = new ArrayList<>();

    Body(boolean hasEvent, boolean wantsKey) {
      if (hasEvent) {
        String event = any(events);
        add(event.contains("k") == wantsKey || chance(0.4) ? event : any(events));
      }
    }

    Body(String event) {
      add(event);
    }

    private void add(String literal) {
      items.add(literal);
      Stream.of(literal.substring(literal.indexOf('(')).split("\\W+"))
          .filter(name -> name.matches("[kvxy]\\d*"))
          .forEach(bound::add);
    }

    boolean hasRequest() {
      return items.stream().anyMatch(REQUESTS::contains);
    }

    void extend(List<Shape> readable) {
      boolean hasEvent = !items.isEmpty();
      for (int i = readable.isEmpty() ? 0 : random.nextInt(hasEvent ? 0 : 1, 3); i > 0; i--) {
        read(any(readable), !items.isEmpty() && chance(0.3));
      }
      if (bound.size() > 1 && chance(0.3)) {
        items.add(any(bound) + any(List.of(" < ", " != ", " >= ")) + any(bound));
      }
      if (readsClock && hasRequest() && chance(0.3)) {
        items.add("self::clock(_, now), now % 2000 < 1000");
      }
    }

    private void read(Shape relation, boolean isNegated) {
      List<String> columns = new ArrayList<>();
      for (int column = 0; column < relation.arity(); column++) {
        boolean isKey =
            column == 0
                && relation.hasKey()
                && !chance(crossing)
                && (!isNegated || bound.contains("k"));
        columns.add(
            isKey
                ? "k"
                : chance(0.4)
                    ? value()
                    : isNegated || chance(0.2) ? "_" : "y" + items.size() + column);
      }
      String literal = "%s(%s)".formatted(relation.name(), String.join(", ", columns));
      if (isNegated) {
        items.add("!" + literal);
      } else {
        add(literal);
      }
    }

    String key() {
      return bound.contains("k") && !chance(crossing) ? "k" : value();
    }

    String value() {
      List<String> values =
          bound.stream().filter(name -> !name.equals("k") || chance(crossing)).toList();
      return values.isEmpty() || chance(0.1) ? String.valueOf(random.nextInt(3)) : any(values);
    }

    String computed() {
      return chance(0.2) ? "min(%s + 1, 3)".formatted(value()) : value();
    }

    @Override
    public String toString() {
      return String.join(", ", items);
    }
  }
}
