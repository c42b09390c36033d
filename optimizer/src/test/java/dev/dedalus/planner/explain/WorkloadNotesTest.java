package dev.dedalus.planner.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.cost.Meter;
import dev.dedalus.cost.Traffic;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WorkloadNotesTest {
  private static final CheckedProgram STORE =
      Programs.checked(
          """
          program store;
          request put(id: int, key: string) -> stored;
          request get(id: int, key: string) -> found, missing;
          reply stored(id: int);
          reply found(id: int);
          reply missing(id: int);
          channel touch(key: string);
          component server {
            table data(key: string);
            data(k)       :- put(_, _, k).
            stored@c(id)  :~ put(c, id, _).
            found@c(id)   :~ get(c, id, k), data(k).
            touch@a(k)    :~ get(_, _, k), data(k), audit(a).
            missing@c(id) :~ get(c, id, k), !data(k).
          }
          component audit { seen(k) :- touch(k). }
          """);

  private static Optional<String> notes(WorkloadData data) {
    Workload reads = new Workload(List.of(new Workload.RequestLoad("get", 1, 16))).with(data);
    return WorkloadNotes.of(STORE, Meter.measure(Placement.asWritten(STORE), Traffic.of(reads)));
  }

  @Test
  void emptyTablesAreReportedWithTheRemedy() {
    assertEquals(
        "In the simulation, 100 % of the `get` requests get `missing`, and requests"
            + " hardly ever cause a message on `touch`. If real requests differ, describe their"
            + " values in workload.fields, and the requests that precede them in workload.setup.",
        notes(WorkloadData.NONE).orElseThrow());
  }

  @Test
  void theRemedyEndsTheNote() {
    assertEquals(
        Optional.empty(),
        notes(
            new WorkloadData(new TreeMap<>(), List.of(new WorkloadData.Setup("put", 10_000, 16)))));
  }
}
