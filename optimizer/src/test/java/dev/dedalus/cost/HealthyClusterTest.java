package dev.dedalus.cost;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.plan.FieldValues;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.WorkloadData;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthyClusterTest {
  private static final String REPLICATED =
      """
      program replicated;
      request put(id: int, value: bytes) -> done;
      reply done(id: int);
      channel heartbeat(from: node);
      channel copy(value: bytes);
      component primary {
        table heard(b: node) until sweep();
        table evicted(b: node);
        timer sweep every %s;
        heard(b)   :- heartbeat(b).
        evicted(b) :- sweep(), backup(b), !heard(b).
        copy@b(v)  :~ put(_, _, v), backup(b), !evicted(b).
        done@c(id) :~ put(c, id, _).
      }
      component backup[2] {
        table data(value: bytes);
        timer beat every %s;
        heartbeat@p(me) :~ beat(), primary(p), self(me).
        data(v)         :- copy(v).
      }
      """;

  private static final String BROKER =
      """
      program broker;
      request subscribe(id: int, topic: string, name: string) -> ok;
      request publish(id: int, topic: string) -> ok;
      reply ok(id: int);
      channel deliver(name: string, c: client, id: int);
      component broker {
        table subscribed(topic: string, name: string);
        subscribed(t, n)    :- subscribe(_, _, t, n).
        deliver@s(n, c, id) :~ publish(c, id, t), subscribed(t, n), sink(s).
        ok@c(id)            :~ subscribe(c, id, _, _).
        ok@c(id)            :~ publish(c, id, _).
      }
      component sink { got(n) :- deliver(n, _, _). }
      """;

  private static Measurement measure(String program, String request, WorkloadData data) {
    return Meter.measure(
        Parsed.program(program),
        new Traffic(List.of(new Traffic.Kind(request, 1, 16)), data, OptionalInt.empty()));
  }

  @Test
  void aFailureDetectorEvictsNoHealthyBackup() {
    Measurement measured = measure(REPLICATED.formatted("10s", "100ms"), "put", WorkloadData.NONE);
    assertEquals(2, measured.messages("primary", "copy"));
    assertEquals(0, measured.messages("backup", "heartbeat"), "no request causes a heartbeat");
  }

  @Test
  void aDetectorThatIsFasterThanTheHeartbeatsEvictsAll() {
    assertEquals(
        0,
        measure(REPLICATED.formatted("100ms", "10s"), "put", WorkloadData.NONE)
            .messages("primary", "copy"));
  }

  @Test
  void workThatWaitsForATimerCounts() {
    String program =
        """
        program lazy;
        request put(id: int) -> done;
        reply done(id: int);
        channel copy(c: client, id: int);
        component primary {
          table dirty(c: client, id: int) until flush();
          timer flush every 1s;
          timer idle every 1ms;
          dirty(c, id)  :- put(c, id).
          done@c(id)    :~ put(c, id).
          copy@b(c, id) :~ flush(), dirty(c, id), backup(b).
          copy@b(c, id) :~ idle(), dirty(c, id), id < 0, backup(b).
        }
        component backup { got(id) :- copy(_, id). }
        """;
    assertEquals(1, measure(program, "put", WorkloadData.NONE).messages("primary", "copy"));
  }

  @ParameterizedTest
  @CsvSource({"50, 1", "1000000, 1", "100000, 20"})
  void aScaledSetupKeepsItsFanOut(int topics, int subscribers) {
    WorkloadData data =
        new WorkloadData(
            new TreeMap<>(
                Map.of(
                    "topic",
                    new FieldValues.Recurring(topics, 0),
                    "name",
                    new FieldValues.Unique())),
            List.of(new WorkloadData.Setup("subscribe", topics * subscribers, 16)));
    Measurement measured = measure(BROKER, "publish", data);
    assertEquals(subscribers, measured.messages("broker", "deliver"), 0.02 * subscribers);
    assertEquals(0, measured.messages(Route.CLIENT, "subscribe"));
  }
}
