package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.load.Load;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The workers of a {@code queue} get large jobs, although each answer is stored. */
@Tag("slow-overload-cases")
class QueueOverloadIT {
  private static final Manifest QUEUE = Manifest.library("queue");
  private static final Request TAKE = Request.of("take", "queue", "q", "timeout", 600_000);
  private static final Request DEPTH = Request.of("depth", "queue", "q");

  @Test
  void workersStartTogetherOnABacklogOfLargeJobs() throws IOException {
    Deployment.test(
        QUEUE,
        service -> {
          Load.complete(4, 400, (_, i) -> service.askUntilServed(push(i, 500_000)));
          StoreOverloadIT.requireServedOrBusy(Burst.once(service, 128, _ -> TAKE));
          assertEquals(400, service.askUntilServed(DEPTH).field("jobs").asInt());
          service.restart(service.pods());
          assertEquals(400, service.askUntilServed(DEPTH).field("jobs").asInt());
          service.askUntilServed(TAKE).require("taken");
        });
  }

  @Test
  void theAnswerBudgetStopsProducersBeforeWorkers() throws IOException {
    Deployment.test(
        QUEUE,
        service -> {
          service.askUntilServed(DEPTH);
          int jobs = 0;
          while (jobs < 1500
              && service.ask(push(jobs, 100_000)).require("pushed", "507").status() == 200) {
            Response job = service.ask(TAKE.withNewKey()).require("taken");
            service
                .ask(
                    Request.of(
                            "ack",
                            "queue",
                            "q",
                            "job",
                            job.field("job"),
                            "receipt",
                            job.field("receipt"))
                        .withNewKey())
                .require("done");
            jobs++;
          }
          assertTrue(jobs > 500, "only " + jobs + " jobs passed");
          service.ask(TAKE.withNewKey()).require("empty");
        });
  }

  private static Request push(int index, int bytes) {
    return Request.of(
            "push",
            "queue",
            "q",
            "body",
            RequestGenerator.text(index, bytes),
            "delay",
            0,
            "attempts",
            5)
        .withNewKey();
  }
}
