package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The source of the program's text. */
@ValidationRule(
    value =
        "[has(self.library), has(self.inline), has(self.configMapRef)].filter(x, x).size() == 1",
    message = "give exactly one of library, inline, configMapRef")
public record ProgramSource(
    @JsonPropertyDescription(
            "The name of a program that ships with the operator, such as `kv` or"
                + " `benchmark/voting`.")
        @Nullable
        @Size(max = 253)
        String library,
    @JsonPropertyDescription(
            "The text of the program. For a very long program, use `kubectl apply --server-side`,"
                + " because client-side apply stores a copy of the manifest in an annotation of"
                + " limited size.")
        @Nullable
        @Size(max = 262144)
        String inline,
    @JsonPropertyDescription(
            "A ConfigMap entry that holds the text of the program. The program can include other"
                + " entries of the same ConfigMap. If the ConfigMap does not exist yet, the"
                + " protocol waits for it.")
        @Nullable ConfigMapRef configMapRef,
    @JsonPropertyDescription(
            "The lowest revision of the library that the program accepts, for `library` and for"
                + " included `lib/` files. A protocol always follows the operator's revision, so the"
                + " field only keeps an older operator from running the program.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable
        @Min(1)
        Integer libraryRevision) {

  /** An entry of a ConfigMap. */
  public record ConfigMapRef(
      @JsonPropertyDescription("The name of a ConfigMap in the protocol's namespace.") @Required
          String name,
      @JsonPropertyDescription("The key of the entry that holds the program.") @Required
          String key) {}
}
