package dev.dedalus.operator.fetch;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;

/**
 * Tells the pod templates of release 0.6.0 from later ones. Its routers have no binding, and refuse
 * an access file with a token.
 */
public final class AccessFormat {
  private static final String ANNOTATION = "dedalus.dev/access-format";

  private AccessFormat() {}

  /** Records in a pod template that the protocol has a binding. */
  public static void mark(StatefulSet set) {
    annotations(set).put(ANNOTATION, "2");
  }

  /** Whether a protocol has StatefulSets, and no later release has given them a binding. */
  public static boolean predatesBindings(List<StatefulSet> sets) {
    return !sets.isEmpty()
        && sets.stream().noneMatch(set -> annotations(set).containsKey(ANNOTATION));
  }

  private static Map<String, String> annotations(StatefulSet set) {
    return set.getSpec().getTemplate().getMetadata().getAnnotations();
  }
}
