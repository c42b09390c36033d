package dev.dedalus.encoding;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;

/**
 * The JSON mappers that all modules share. They are thread-safe.
 *
 * <p>Never reconfigure them: plans, WAL headers and backups are hashed as these mappers write them.
 * For other settings, derive a reader or a writer, as in {@code Json.MAPPER.reader().with(...)}.
 */
public final class Json {
  /** Jackson's defaults. */
  public static final JsonMapper MAPPER = new JsonMapper();

  /** Also rejects duplicate keys and text after the value. */
  public static final JsonMapper STRICT =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private Json() {}
}
