package dev.dedalus.equivalence.protocols;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A random program in the style of published protocols. A request passes through up to three roles,
 * which consist of {@link Stage}s and may share a component. Each component numbers its own names,
 * so equal names have different meanings. No message causes an endless chain of others.
 */
final class ProtocolText {
  private static final Pattern CHOICE = Pattern.compile("\\[\\[(.*?)]]");
  private static final Pattern NAME = Pattern.compile("[$&][a-z]+");
  private static final Pattern EVENT =
      Pattern.compile("([$&][A-Z][a-z]+)(@p)?\\(((?:[^()]|\\([^()]*\\))*)\\)");
  private static final Pattern TABLE = Pattern.compile("table (\\w+)");

  private final SplittableRandom random;
  private final boolean sharded;
  private final List<Host> hosts = new ArrayList<>();
  private final Host top = new Host("", 0);
  private Host here;
  private Event event = new Event("put", Layout.PLAIN);

  private record Event(String name, Layout layout) {}

  /** A component, or the top level of the program. */
  private static final class Host {
    final String name;
    final int instances;
    final List<String> lines = new ArrayList<>();
    final List<Event> eventTables = new ArrayList<>();
    final Map<String, Integer> uses = new HashMap<>();

    Host(String name, int instances) {
      this.name = name;
      this.instances = instances;
    }

    String fresh(String word) {
      return word + uses.merge(word, 1, Integer::sum);
    }
  }

  private ProtocolText(SplittableRandom random) {
    this.random = random;
    this.sharded = oneIn(25);
    for (String name : List.of("front", "back", "side").subList(0, any(List.of(1, 2, 2, 3)))) {
      hosts.add(new Host(name, oneIn(3) ? 2 : 1));
    }
    this.here = hosts.getFirst();
  }

  /** The program of a seed, which has no errors. */
  static String of(long seed) {
    return new ProtocolText(new SplittableRandom(seed)).text();
  }

  private boolean oneIn(int n) {
    return random.nextInt(n) == 0;
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }

  private String text() {
    expand(
        "request put(id: int, k: key, v: int [[ || = 0 || in 0..999]]) SHARDED to any HERE -> done;",
        here);
    for (int roles = any(List.of(1, 2, 2, 2, 3)); roles > 0; roles--) {
      for (int stages = oneIn(3) ? 2 : 1; stages > 0; stages--) {
        add(
            Stage.any(
                random,
                stage ->
                    !stage.handsOver() && (stage != Stage.LOOKUP || !here.eventTables.isEmpty())));
      }
      if (roles > 1) {
        add(Stage.any(random, Stage::handsOver));
      }
    }
    expand("done@c(id, k, v) :~ $In(c, id, k, v).", here);
    if (top.uses.containsKey("progress")) {
      top.lines.add("reply page(id: int | k: int);");
    }
    hosts.stream().filter(host -> !host.lines.isEmpty()).forEach(this::addComponent);
    return """
    program protocol(f: int = 0 in 0..3);
    const window = f + 1;
    type key = int;
    function hash(v: int) -> (h: int) pure;
    function pack(v: string) -> (b: bytes) pure;
    reply done(id: int, k: int, v: int);
    """
        + String.join("\n", top.lines);
  }

  private void addComponent(Host host) {
    String rules = String.join("\n", new LinkedHashSet<>(host.lines));
    List<String> some =
        TABLE.matcher(rules).results().map(table -> table.group(1)).filter(_ -> oneIn(2)).toList();
    String clauses = host.instances > 1 && oneIn(2) ? " survives 1" : "";
    if (oneIn(3)) {
      clauses += " keeps " + (some.isEmpty() ? "nothing" : String.join(", ", some));
    }
    switch (random.nextInt(30)) {
      case 0 -> {
        clauses += " ready up";
        rules += "\nrecovers from peers as blank;\nup() :- self(_), !blank().";
      }
      case 1 ->
          rules += "\ntable leaving();\nleaving() :- self::stopping().\nself::busy() :- leaving().";
      default -> {}
    }
    top.lines.add(
        "component %s[%d]%s {\n%s}".formatted(host.name, host.instances, clauses, rules.indent(2)));
  }

  private void add(Stage stage) {
    Host peer = any(hosts);
    expand(stage.template(), peer);
    here = stage.handsOver() ? peer : here;
  }

  private void expand(String template, Host peer) {
    Layout layout = Layout.any(random);
    Map<String, Event> names = new HashMap<>(Map.of("$In", event));
    if (!here.eventTables.isEmpty()) {
      names.put("$Earlier", any(here.eventTables));
    }
    String text =
        CHOICE
            .matcher(template)
            .replaceAll(choice ->
                Matcher.quoteReplacement(any(List.of(choice.group(1).split("\\|\\|", -1))).strip()))
            .replace("PEERS", "" + peer.instances)
            .replace("PEER", peer.name)
            .replace("HERE", here.name)
            .replace(" SHARDED", sharded ? " sharded by k" : "");
    for (String line : text.lines().filter(one -> !one.isBlank()).toList()) {
      Host host = line.matches("(request|channel) .*") ? top : line.startsWith(">") ? peer : here;
      Function<String, Event> resolve =
          word -> names.computeIfAbsent(word, _ -> declare(word, host, layout));
      String named =
          NAME.matcher(line.replaceFirst("^> ", "").replace(" UNPACK", layout.unpack(line, random)))
              .replaceAll(word -> resolve.apply(word.group()).name());
      host.lines.add(
          EVENT.matcher(named).replaceAll(use -> literal(resolve.apply(use.group(1)), use)));
      if (line.startsWith("table") && line.contains("(:)")) {
        host.eventTables.add(resolve.apply(line.substring(line.indexOf('$'), line.indexOf('('))));
      }
    }
    event = names.getOrDefault("$Out", names.getOrDefault("&Out", event));
  }

  /** The relations of a stage share a layout, except for its result. */
  private Event declare(String word, Host host, Layout shared) {
    String base = word.equals("&Out") ? "hand" : word.substring(1).toLowerCase(Locale.ROOT);
    String name = word.startsWith("&") ? top.fresh(base) + "m" : host.fresh(base);
    return new Event(name, word.endsWith("Out") ? Layout.any(random) : shared);
  }

  private static String literal(Event relation, MatchResult use) {
    return "%s%s(%s)"
        .formatted(
            relation.name(),
            Objects.toString(use.group(2), ""),
            relation.layout().arrange(use.group(3)));
  }
}
