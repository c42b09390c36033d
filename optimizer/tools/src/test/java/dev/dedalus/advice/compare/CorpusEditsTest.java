package dev.dedalus.advice.compare;

import static dev.dedalus.advice.compare.Programs.corpus;
import static dev.dedalus.advice.compare.Programs.edit;
import static dev.dedalus.advice.compare.Programs.expect;
import static dev.dedalus.advice.compare.Programs.sharded;

import dev.dedalus.advice.compare.Verdict.Broken;
import dev.dedalus.advice.compare.Verdict.Differs;
import dev.dedalus.advice.compare.Verdict.NoDifference;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow-tune")
class CorpusEditsTest {
  @Test
  void renamingIsNoDifference() {
    for (String name : List.of("percolator", "hotstuff", "mencius")) {
      String text = corpus(name);
      expect(
          NoDifference.class,
          "",
          text,
          text.replaceAll("\\b(worker|replica|server|vote|votes|lock|late|skip)\\b", "a_$1"));
    }
  }

  @Test
  void independentKeysAndMoreInstancesAreNoDifference() {
    expect(NoDifference.class, "", corpus("threepc"), sharded(corpus("threepc"), "key"));
    expect(
        NoDifference.class,
        "",
        corpus("scalog"),
        edit(corpus("scalog"), "int = 2 in", "int = 4 in"));
  }

  @Test
  void shardsGiveUpATotalOrder() {
    expect(Differs.class, "the same number in `op`", corpus("vr"), sharded(corpus("vr"), "key"));
    expect(Differs.class, "number in `slot`", corpus("mencius"), sharded(corpus("mencius"), "key"));
  }

  @Test
  void aStaleReadViolatesTheRealTimeOrder() {
    String text = corpus("craq");
    expect(
        Differs.class,
        "`read` can get another `value`",
        text,
        edit(text, "!dirty(k, _, _, _, _), ", ""));
  }

  @Test
  void anEarlierExpiryIsADifference() {
    String text = corpus("pubsub");
    expect(Differs.class, "ms pass", text, edit(text, "60s", "500ms"));
  }

  @Test
  void aLostWriteIsFoundWithoutAnyRead() {
    String text = corpus("threepc");
    expect(
        Broken.class,
        "`data` lacks a row",
        text,
        edit(text, "end(t, true), lock", "end(t, false), lock"));
  }

  @Test
  void aFailingStepIsFound() {
    String text = corpus("pubsub");
    expect(
        Broken.class,
        "a step fails",
        text,
        edit(
            text,
            "component broker {",
            "component broker { spin(0) :- ack(_, _, _, _, _). spin(n + 1) :+ spin(n), n < 1000000000."));
  }
}
