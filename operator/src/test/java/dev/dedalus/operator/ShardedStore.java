package dev.dedalus.operator;

/** A sharded program that is quick to plan, and that scales only through its shards. */
public final class ShardedStore {
  /** The pods of its unoptimized plan: three nodes and one router. */
  public static final int SMALL = 4;

  /** A budget for which its plan has several shards. */
  public static final int LARGE = 14;

  /** The {@code program} field of a spec, on one line. */
  public static final String PROGRAM =
      """
      program: {inline: "program shop;
        request put(id: int, key: string, tag: string) sharded by key to all store -> stored;
        reply stored(id: int);
        component store[3] survives 1 {
          table items(key: string, tag: string) sharded by key;
          table stamps(life: int);
          stamps(n) :- put(_, _, _, _), incarnation(n).
          items(k, t) :- put(_, _, k, t), incarnation(_).
          stored@c(id) :~ put(c, id, _, _), stamps(_).
        }"}\
      """
          .replace("\n", " ");

  /** The field that lets the planner add shards to the program. */
  public static final String ASSUMED = "plan: {assumeIndependentKeys: true}";

  private ShardedStore() {}

  /**
   * The manifest of the protocol {@code shop} with these comma-separated fields, and {@link
   * #ASSUMED}.
   */
  public static String manifest(String spec) {
    return manifestWithoutAssumption(
        spec.contains("plan: {")
            ? spec.replace("plan: {", ASSUMED.replace("}", ", "))
            : ASSUMED + ", " + spec);
  }

  /** The manifest with only these fields. */
  public static String manifestWithoutAssumption(String spec) {
    return """
    apiVersion: dedalus.dev/v1alpha1
    kind: DedalusProtocol
    metadata: {name: shop}
    spec: {%s}
    """
        .formatted(spec);
  }

  /** The program with a pod budget, as comma-separated fields. */
  public static String withPods(int maxPods) {
    return PROGRAM + ", goals: {maxPods: " + maxPods + "}";
  }
}
