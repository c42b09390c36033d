package dev.dedalus.inputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.plan.FieldValues;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.syntax.DiagnosticText;
import dev.dedalus.syntax.SourceText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestDataTest {
  private static ReadResult read(String workload) {
    String manifest =
        """
        {apiVersion: dedalus.dev/v1alpha1, kind: DedalusProtocol, metadata: {name: p},
          spec: {program: {library: lock}, workload: {%s}}}
        """
            .formatted(workload);
    return ManifestInputs.read(new SourceText("p.yaml", manifest));
  }

  @Test
  void aPlanStoresTheStatedDataAndWhatTheTestsAdd() throws PlanFormatException {
    Inputs inputs =
        read("""
        requests: [{name: acquire, payloadBytes: 40}, {name: release}], setup: [{name: acquire, count: 7}],
          fields: {lock: {values: 50, zipf: 0.9}, acquire.seconds: {unique: true}}\
        """)
            .inputs()
            .orElseThrow();
    WorkloadData data = inputs.workload().data();
    assertEquals(
        Map.of(
            "lock",
            new FieldValues.Recurring(50, 0.9),
            "acquire.seconds",
            new FieldValues.Unique(),
            "release.token",
            new FieldValues.FromReply("token")),
        data.fields());
    assertEquals(List.of(new WorkloadData.Setup("acquire", 7, 40)), data.setup());
    Plan plan = Plan.unestimated(inputs.program(), inputs.workload(), inputs.goals());
    assertEquals(data, PlanJson.read(PlanJson.write(plan)).workload().data());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fields: {lok: {values: 5}} | no request has a field "lok"
          fields: {acquire.token: {values: 5}} | no request has a field "acquire.token"
          fields: {id: {values: 5}} | no request has a field "id"
          fields: {lock: {values: 5, unique: true}} | must have exactly one of values, unique and from
          fields: {lock: {zipf: 1}} | must have exactly one of values, unique and from
          fields: {lock: {values: 0}} | it must be at least 1
          fields: {lock: {from: token}} | no reply has a column "token" with the type of lock
          setup: [{name: aquire, count: 1}] | the program has no request "aquire"
          setup: [{name: acquire}] | spec.workload.setup[0].count is missing
          """)
  void aMistakeIsNamed(String workload, String message) {
    ReadResult reading = read(workload);
    String problems = DiagnosticText.print(reading.findings());
    assertTrue(reading.inputs().isEmpty() && problems.contains(message), problems);
  }
}
