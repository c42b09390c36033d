package dev.dedalus.crds.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class UnusualSpacesTest {
  private static final String MANIFEST =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata:
        name: shop
      spec:
        program: {library: kv}
      """;
  private static final String NO_BREAK =
      "YAML does not treat the no-break space (U+00A0) as white space";
  private static final String COMMENT = "# pasted\u00A0text\n";

  @Test
  void namesTheCharacterOnItsOwnLine() {
    assertEquals(
        List.of("1:12 " + NO_BREAK), problems(MANIFEST.replace("Version: ", "Version:\u00A0")));
    assertEquals(List.of("4:1 " + NO_BREAK), problems(MANIFEST.replace("  ", "\u00A0\u00A0")));
    assertEquals(
        List.of("5:5 YAML does not treat the zero width space (U+200B) as white space"),
        problems(MANIFEST.replace("spec:", "spec\u200B:")));
  }

  @Test
  void doesNotBlameACharacterThatIsHarmless() {
    String wrong = MANIFEST.replace("program:", "programme:");

    assertEquals(List.of(), problems(COMMENT + MANIFEST));
    assertEquals(problems("#\n" + wrong), problems(COMMENT + wrong));
  }

  @Test
  void findsTheCharacterAfterManyHarmlessOnes() {
    String broken = MANIFEST.replace("Version: ", "Version:\u00A0");

    assertEquals(List.of("101:12 " + NO_BREAK), problems(COMMENT.repeat(100) + broken));
  }

  private static List<String> problems(String text) {
    return ManifestReader.read("shop.yaml", text).problems().stream()
        .map(one -> one.place().line() + ":" + one.place().column() + " " + one.message())
        .toList();
  }
}
