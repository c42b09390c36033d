package dev.dedalus.stored;

import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.Tested;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Unoptimized plans of earlier library revisions, named by their program and revision. Version
 * 0.6.0 wrote them with {@code dedalus plan --base}, and no later version can write them again.
 */
public final class StoredPlans {
  /** Checked programs are immutable, so all test classes share them. */
  private static final Map<String, CheckedProgram> READ = new ConcurrentHashMap<>();

  private StoredPlans() {}

  /** Returns the text of a plan, such as {@code kv-3}. */
  public static String json(String name) {
    return Tested.resource("/dev/dedalus/stored/plans/" + name + ".json");
  }

  /** Returns the program of a plan. */
  public static CheckedProgram program(String name) {
    return READ.computeIfAbsent(name, StoredPlans::read);
  }

  private static CheckedProgram read(String name) {
    try {
      return PlanJson.read(json(name)).program();
    } catch (PlanFormatException e) {
      throw new AssertionError(name, e);
    }
  }
}
