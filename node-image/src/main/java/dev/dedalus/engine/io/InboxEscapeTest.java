package dev.dedalus.engine.io;

import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.gate.EscapeTest;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.WireRelations;
import org.jspecify.annotations.Nullable;

/** Applies an {@link EscapeTest} to the messages of an {@link Inbox}, which stay undecoded. */
public final class InboxEscapeTest {
  private final EscapeTest test;
  private final Inbox inbox;

  /** By the number of the relation; null if none of its rows can escape. */
  private final @Nullable Tested[] tested;

  private static final class Tested {
    final String name;
    final RowLayout layout;
    final int[] decisiveLeaves;

    /** The offset of a message that has passed the test during this scan, or -1. */
    int passed = -1;

    Tested(Relation relation, EscapeTest test) {
      this.name = relation.name();
      this.layout = RowLayout.of(relation.columns().stream().map(Relation.Column::type).toList());
      this.decisiveLeaves = layout.leavesOf(test.decisiveColumns(name));
    }

    boolean equalsPassed(long[] cells, int from) {
      boolean isEqual = passed >= 0;
      for (int i = 0; isEqual && i < decisiveLeaves.length; i++) {
        isEqual = cells[from + decisiveLeaves[i]] == cells[passed + decisiveLeaves[i]];
      }
      return isEqual;
    }
  }

  public InboxEscapeTest(EscapeTest test, WireRelations relations, Inbox inbox) {
    this.test = test;
    this.inbox = inbox;
    this.tested = new Tested[relations.size()];
    for (int number = 0; number < tested.length; number++) {
      Relation relation = relations.relation(number);
      tested[number] = test.concerns(relation.name()) ? new Tested(relation, test) : null;
    }
  }

  /** Returns whether one of the oldest messages escapes. */
  public boolean hasEscaping(int most) {
    for (Tested relation : tested) {
      if (relation != null) {
        relation.passed = -1;
      }
    }
    return inbox.anyMatch(most, this::escapes);
  }

  private boolean escapes(int number, long[] cells, int from) {
    Tested relation = tested[number];
    if (relation == null || relation.equalsPassed(cells, from)) {
      return false;
    }
    relation.passed = from;
    RowLayout layout = relation.layout;
    return test.escapes(
        relation.name,
        column ->
            inbox
                .codec()
                .read(layout.types().get(column), cells, from + layout.offsets().get(column)));
  }
}
