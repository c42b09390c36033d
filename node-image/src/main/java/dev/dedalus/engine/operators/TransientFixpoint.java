package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Table;
import java.util.ArrayList;
import java.util.List;

/**
 * Evaluates recursive relations whose rows last for one tick, in the working tables of their {@link
 * FixpointOperator}. It starts from nothing in each tick, so it can be abandoned at any point.
 */
final class TransientFixpoint implements Runnable {
  private final FixpointOperator fixpoint;
  private final List<Member> members = new ArrayList<>();

  private record Member(Table input, RecursiveRelation working, HeadSink result) {}

  TransientFixpoint(FixpointOperator fixpoint) {
    this.fixpoint = fixpoint;
  }

  /** Adds a relation, with the table of the rows that non-recursive rules derive for it. */
  void add(Table input, RecursiveRelation working, HeadSink result) {
    members.add(new Member(input, working, result));
  }

  @Override
  public void run() {
    try {
      members.forEach(member -> copy(member.input(), member.working()));
      fixpoint.saturate();
      members.forEach(member -> copy(member.working().table, member.result()));
    } finally {
      members.forEach(member -> member.working().clear());
    }
  }

  private static void copy(Table from, HeadSink to) {
    for (int row = 0; row < from.top; row++) {
      to.derive(from.page(row), from.offset(row));
    }
  }
}
