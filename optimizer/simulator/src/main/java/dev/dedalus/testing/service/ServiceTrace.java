package dev.dedalus.testing.service;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.syntax.Handling;
import dev.dedalus.trace.RunRecorder;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Records a run of a {@link ServiceModel} as the steps of one node. A step shows the rows that the
 * tables gain and lose, so it omits the writes that a rejection or another write overrides.
 */
public final class ServiceTrace {

  private final ServiceModel model;
  private final RunRecorder recorder;
  private final PhysicalNode node;
  private ServiceState state = new ServiceState(List.of());
  private List<Fact> present = List.of();

  /**
   * Records the start of the node.
   *
   * @param recorder a recorder of the model's placement
   */
  public ServiceTrace(ServiceModel model, RunRecorder recorder) {
    this.model = model;
    this.recorder = recorder;
    this.node = model.placement().nodes().getFirst();
    ServiceState initial = model.initial();
    ServiceRules.Tick first = model.quiet(initial);
    recorder.step(
        node,
        Optional.of(initial.rows()),
        List.of(),
        ticks -> {
          ticks.constants(first.constants());
          change(ticks, first.rows(), initial);
        },
        List.of());
  }

  /** Records that rows have expired. */
  public void expired(ServiceState next) {
    recorder.step(
        node, Optional.empty(), List.of(), ticks -> change(ticks, present, next), List.of());
  }

  /** Records the execution of a request. */
  public void executed(Fact request, ServiceModel.Outcome outcome) {
    Fact reply = outcome.reply();
    Row row = reply.row();
    List<Message> sends = new ArrayList<>();
    if (!reply.relation().equals(ServiceModel.HANDLED)) {
      sends.add(new Message(reply.relation(), row.get(0), row.slice(1, row.arity())));
    }
    List<Message> messages =
        outcome.sent().stream()
            .map(one ->
                new Message(one.relation(), node.logical(), one.row().slice(2, one.row().arity())))
            .toList();
    sends.addAll(messages);
    recorder.step(
        node,
        Optional.empty(),
        List.of(request),
        ticks -> {
          if (outcome.source() == ServiceModel.ReplySource.RULE
              && !reply.relation().equals(ServiceModel.HANDLED)) {
            ticks.changed(Role.SEND, reply.relation(), row, 1);
          }
          for (Message message : messages) {
            List<Value> located = new ArrayList<>(List.of(node.logical()));
            located.addAll(message.row().values());
            ticks.changed(Role.SEND, Handling.SENT + message.relation(), Row.of(located), 1);
          }
          change(ticks, outcome.derived(), outcome.next());
        },
        sends);
  }

  /** Reports a tick with these rows that leads to the next state, and a tick in that state. */
  private void change(TickListener ticks, List<Fact> rows, ServiceState next) {
    report(ticks, Role.RELATION, present, rows);
    report(ticks, Role.NEXT, state.rows(), next.rows());
    ticks.tickEnded();
    state = next;
    present = model.quiet(next).rows();
    report(ticks, Role.RELATION, rows, present);
    ticks.tickEnded();
  }

  private static void report(TickListener ticks, Role role, List<Fact> before, List<Fact> after) {
    missing(before, after).forEach(fact -> ticks.changed(role, fact.relation(), fact.row(), -1));
    missing(after, before).forEach(fact -> ticks.changed(role, fact.relation(), fact.row(), 1));
  }

  private static List<Fact> missing(List<Fact> facts, Collection<Fact> from) {
    Set<Fact> others = new HashSet<>(from);
    return facts.stream().filter(fact -> !others.contains(fact)).toList();
  }
}
