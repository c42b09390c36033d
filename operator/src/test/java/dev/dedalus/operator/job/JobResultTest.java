package dev.dedalus.operator.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.crds.resource.SurvivorOrigin;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A termination message is a released format, because a Job can outlive its operator. */
class JobResultTest {
  @Test
  void everyFieldKeepsItsName() {
    String message =
        """
        {"backup":{"id":"a0b1c2d3e4f5","url":"s3://b/k","bytes":512,"shards":2,\
        "omitted":["replica[2]"],"survivors":{"backup":"a0b1c2d3e4f5","namespace":"shop",\
        "name":"raft","uid":"uid"}},"problem":"late","misalignment":"behind"}\
        """;
    var backup =
        new JobResult.Backup(
            "a0b1c2d3e4f5",
            "s3://b/k",
            512,
            2,
            List.of("replica[2]"),
            new SurvivorOrigin("a0b1c2d3e4f5", "shop", "raft", "uid"));
    JobResult result = new JobResult(backup, "late", "behind");
    assertEquals(message, result.toJson());
    assertEquals(Optional.of(result), JobResult.parse(message));
  }
}
