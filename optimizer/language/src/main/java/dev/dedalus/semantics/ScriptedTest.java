package dev.dedalus.semantics;

import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.TestProperties;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A checked test of a program: what happens, and what must hold when all is quiet.
 *
 * @param script in the order of the text; columns of requests are constants of their types
 * @param observer a program of one node, {@link #NODE}, that is told what there is at the end
 *     ({@link ObservedRelations}) and sends itself what {@code pre} holds and what of it {@code
 *     post} lacks
 * @param forbidding whether there is no {@code post}: {@code pre} may hold nothing
 * @param model the program of the {@code linearizable} block, with the one component {@link #MODEL}
 */
public record ScriptedTest(
    String name,
    List<ScriptEvent> script,
    CheckedProgram observer,
    boolean forbidding,
    TestProperties properties,
    Optional<CheckedProgram> model) {
  /** The component of a model. */
  public static final String MODEL = "linearizable";

  /** The component of an observer. */
  public static final String NODE = "test";

  /** What an observer is told with all that there is at the end, and only then. */
  public static final String ASKED = "pre" + GeneratedNames.MARK + "asked";

  /** What an observer sends for every row of {@code pre}. */
  public static final String HELD = "pre" + GeneratedNames.MARK + "held";

  /** What an observer sends for every row of {@code pre} that has no row in {@code post}. */
  public static final String LACKING = "pre" + GeneratedNames.MARK + "lacking";

  public ScriptedTest {
    script = List.copyOf(script);
  }

  /** Returns the channel on which an observer sends the rows of a property. */
  public static String channel(TestProperties.Property property) {
    return property.relation() + GeneratedNames.MARK + "property";
  }

  /** Whether an observer has the rules that the checker gives to a test without assertions. */
  public static boolean checksOnlyReplies(CheckedProgram observer) {
    Declaration.Component test =
        observer.source().declarations(Declaration.Component.class).getFirst();
    return test.statements(Declaration.RuleStatement.class).stream()
        .anyMatch(one ->
            one.rule().head().relation().equals("pre") && one.span().hasSameStart(test.span()));
  }

  /** Describes a row of {@code pre} of such an observer: a request's name, client and id. */
  public static String unanswered(Row row, Function<Value, String> values) {
    return "request %s of %s, `%s`, got no reply"
        .formatted(row.get(2), values.apply(row.get(1)), ((Value.StringValue) row.get(0)).value());
  }

  /** Returns the script's {@code clients} statement. */
  public Optional<ScriptEvent.Clients> clients() {
    return script.stream()
        .map(ScriptEvent::action)
        .filter(ScriptEvent.Clients.class::isInstance)
        .map(ScriptEvent.Clients.class::cast)
        .findFirst();
  }
}
