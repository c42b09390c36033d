package dev.dedalus.admin.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AccessFileTest {
  private static final String TEXT =
      """
      {"tokens": {"issuer": "https://issuer", "audience": "kv", "jwks": {"keys": [{"kty": "EC"}]}},
       "rules": [{"serviceAccounts": ["shop/web", "batch/*"], "requests": ["get", "scan"]},
                 {"certificateNames": ["billing"], "requests": ["*"]}]}\
      """;

  @Test
  void readsAndWritesTheDocumentedFormat() {
    AccessFile file = AccessFile.parse(TEXT);
    assertEquals(
        new AccessFile(
            Optional.of(
                new AccessFile.Tokens("https://issuer", "kv", "{\"keys\":[{\"kty\":\"EC\"}]}")),
            List.of(
                new AccessFile.Rule(
                    List.of("shop/web", "batch/*"), List.of(), List.of("get", "scan")),
                new AccessFile.Rule(List.of(), List.of("billing"), List.of("*")))),
        file);
    assertEquals(file, AccessFile.parse(file.toJson()));
    assertEquals(List.of("scan"), file.unknownRequests(List.of("get", "put")));
  }

  @Test
  void rejectsEveryTruncatedFile() {
    for (int length = 0; length < TEXT.length(); length++) {
      String part = TEXT.substring(0, length);
      assertThrows(IllegalArgumentException.class, () -> AccessFile.parse(part), part);
    }
  }

  @Test
  void saysWhatIsWrong() {
    assertRejected("{}", "rules must be a list");
    assertRejected("{\"rules\": [], \"rules\": []}", "repeats a member");
    assertRejected(TEXT + "{}", "not valid JSON");
    assertRejected(TEXT.replace("\"requests\": [\"*\"]", "\"deny\": []"), "member \"deny\"");
    assertRejected(TEXT.replace("[\"*\"]", "[]"), "names no request");
    assertRejected(TEXT.replace("[\"*\"]", "\"*\""), "requests must be a list of strings");
    assertRejected(TEXT.replace("[\"billing\"]", "[]"), "names no caller");
    assertRejected(TEXT.replace("billing", "*.example.com"), "without wildcards");
    assertRejected(TEXT.replace("shop/web", "*/web"), "NAMESPACE/NAME");
    assertRejected(TEXT.replace("\"kv\"", "null"), "tokens.audience");
    assertRejected(TEXT.replace("{\"kty\": \"EC\"}", ""), "at least one key");
  }

  @Test
  void doesNotQuoteAFileThatIsNotJson() {
    assertFalse(messageOf("secret").contains("secret"));
  }

  private static void assertRejected(String text, String expected) {
    String message = messageOf(text);
    assertTrue(message.contains(expected), message);
  }

  private static String messageOf(String text) {
    return String.valueOf(
        assertThrows(IllegalArgumentException.class, () -> AccessFile.parse(text)).getMessage());
  }
}
