package dev.dedalus.operator.validate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.dedalus.crds.Access;
import dev.dedalus.crds.Durability;
import dev.dedalus.crds.ProgramSource;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.inputs.ConfigMapProgram;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.build.PlanObject;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.value.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hash of all in a spec that a plan is made from. A library program counts by its name and
 * revision. Of a ConfigMap all entries count: a program may include any of them.
 */
public final class InputsHash {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).build();
  private static final int BYTES = 16;
  private static final String WRAPPING = "wrapping-";
  private static final Pattern REVISION = Pattern.compile("r([0-9]{1,9})-(" + WRAPPING + ")?");

  /** The plans of earlier revisions all wrap, and so do not record it. */
  private static final int CHECKED_REVISION = 7;

  /** As it was hashed before routers had settings of their pods, which no plan is made from. */
  private record RouterRange(int min, int max) {}

  private InputsHash() {}

  static String of(ProtocolSpec spec, Optional<ConfigMapProgram> configMap, ClientCalls calls) {
    Access.Routers routers = spec.access().routers();
    Map<String, Object> inputs = new TreeMap<>();
    ProgramSource source = spec.program();
    Object unrevised =
        new ProgramSource(source.library(), source.inline(), source.configMapRef(), null);
    inputs.put("program", configMap.map(InputsHash::texts).orElse(unrevised));
    inputs.put("parameters", spec.parameters());
    inputs.put("workload", spec.workload());
    inputs.put("goals", spec.goals());
    inputs.put("routers", new RouterRange(routers.min(), routers.max()));
    inputs.put("disabled", spec.plan().rewrites().disabled());
    if (spec.durability().mode() == Durability.Mode.Log) {
      inputs.put("durability", Durability.Mode.Log);
    }
    if (!spec.plan().profile().isEmpty()) {
      inputs.put("profile", spec.plan().profile());
    }
    if (!spec.plan().costFactors().isEmpty()) {
      inputs.put("costFactors", spec.plan().costFactors());
    }
    if (spec.plan().assumeIndependentKeys()) {
      inputs.put("assumeIndependentKeys", true);
    }
    if (!calls.equals(ClientCalls.BINARY)) {
      // Implied TLS is left out, so that closing a protocol to anonymous clients keeps its plan.
      inputs.put("calls", List.of(spec.access().tls() != null, calls.tokens()));
    }
    return hash(inputs);
  }

  /** Returns the hash of everything that the check of the program depends on. */
  static String ofProgram(
      ProtocolSpec spec, Optional<ConfigMapProgram> configMap, LibraryRevision revision) {
    return hash(
        List.of(
            spec.program(),
            configMap.map(InputsHash::texts).orElse(""),
            spec.parameters(),
            revision.number()));
  }

  /** Returns the hash of everything that the predicted costs of a placement depend on. */
  static String ofCosts(ProtocolSpec spec, CheckRequest source, LibraryRevision revision) {
    return hash(
        List.of(
            ofProgram(spec, source.configMap(), revision),
            spec.workload(),
            source.calls(spec),
            spec.durability().mode(),
            spec.plan().profile(),
            spec.plan().costFactors()));
  }

  static String hash(Object inputs) {
    try {
      return Sha256.hex(MAPPER.writeValueAsString(inputs), BYTES);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("a spec is JSON", e);
    }
  }

  /**
   * Adds the library revision in readable form, because plans record it only here.
   *
   * @param wraps whether the program keeps the arithmetic of an earlier plan
   */
  static String withRevision(String hash, LibraryRevision revision, boolean wraps) {
    String mark = wraps && revision.number() >= CHECKED_REVISION ? WRAPPING : "";
    return revision.equals(LibraryRevision.FIRST)
        ? hash
        : "r" + revision.number() + "-" + mark + hash;
  }

  /** Whether a stored plan is older than checked arithmetic, or continues such a plan. */
  static boolean wraps(PlanResource plan) {
    Matcher prefix = REVISION.matcher(PlanObject.inputs(plan));
    return revision(plan).number() < CHECKED_REVISION
        || (prefix.lookingAt() && prefix.group(2) != null);
  }

  /** Returns the library revision with which a stored plan was made. */
  public static LibraryRevision revision(PlanResource plan) {
    return revision(PlanObject.inputs(plan));
  }

  static LibraryRevision revision(String inputs) {
    Matcher prefix = REVISION.matcher(inputs);
    return prefix.lookingAt()
        ? new LibraryRevision(Integer.parseInt(prefix.group(1)))
        : LibraryRevision.FIRST;
  }

  /** Returns the part that only the spec determines: no revision, target or bound on shards. */
  static String ofSpec(String inputs) {
    return REVISION.matcher(inputs.split("/", 2)[0]).replaceFirst("");
  }

  private static Object texts(ConfigMapProgram configMap) {
    SortedMap<String, String> texts = new TreeMap<>();
    configMap.entries().forEach((key, entry) -> texts.put(key, entry.text()));
    return texts.size() == 1 ? configMap.program().text() : texts;
  }
}
