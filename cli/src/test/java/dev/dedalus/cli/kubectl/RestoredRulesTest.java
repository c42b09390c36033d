package dev.dedalus.cli.kubectl;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.admin.backup.BackupArchive;
import dev.dedalus.crds.resource.ClusterRestore;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.encoding.Json;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A restore on Kubernetes needs consent to a change of rules that could make replicas diverge. */
class RestoredRulesTest {
  private static final Path BACKUP =
      Path.of("src/test/resources/dev/dedalus/cli/process/released/6/quorum-write-1.backup");

  private record Unrestored(ProtocolResource protocol) implements ClusterRestore.Api {
    @Override
    public boolean hasConfigMap(String name) {
      return false;
    }

    @Override
    public void create(ConfigMap map) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void theSpecOrTheCommandGivesConsent() throws IOException {
    try (BackupArchive backup = BackupArchive.open(BACKUP, "the backup")) {
      ClusterRestore plain = restore("{}");
      IOException refused =
          assertThrows(IOException.class, () -> plain.conversionOf(backup, false));
      assertTrue(refused.toString().contains("spec.restore.acceptRuleChange"), refused::toString);

      assertDoesNotThrow(() -> plain.conversionOf(backup, true));
      assertDoesNotThrow(() -> restore("{\"acceptRuleChange\": true}").conversionOf(backup, false));
    }
  }

  private static ClusterRestore restore(String restore) throws IOException {
    String text =
        ProgramLibrary.text("quorum-write")
            .orElseThrow()
            .replaceFirst("(?m)^component replica.*\\{$", "$0 fact added(1).");
    Placement placement =
        Placement.asWritten(
            Checker.check(
                    Parser.parse("changed", text).program().orElseThrow(),
                    Map.of(),
                    new LibraryFiles())
                .program()
                .orElseThrow());
    ProtocolResource protocol = new ProtocolResource();
    JsonNode spec = Json.MAPPER.readTree("{\"restore\": " + restore + "}");
    spec.withObjectProperty("restore").put("arithmetic", "Checked");
    protocol.setSpec(spec);
    return new ClusterRestore(new Unrestored(protocol), protocol, "", "", placement, Map.of());
  }
}
