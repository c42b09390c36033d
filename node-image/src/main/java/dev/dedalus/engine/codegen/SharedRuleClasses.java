package dev.dedalus.engine.codegen;

import java.lang.invoke.MethodHandles;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The generated classes of the shards in one process. Each shard generates its own bytecode, and
 * shards with identical bytecode share a class, so that the JIT compiler warms it up only once.
 */
public final class SharedRuleClasses {
  private final Map<ByteBuffer, Class<?>> classes = new HashMap<>();

  /** Creates an instance whose fields hold the objects of one engine. */
  Object instantiate(byte[] bytes, List<Object> objects) {
    try {
      Class<?> loaded = classes.get(ByteBuffer.wrap(bytes));
      if (loaded == null) {
        loaded = MethodHandles.lookup().defineHiddenClass(bytes, true).lookupClass();
        classes.put(ByteBuffer.wrap(bytes), loaded);
      }
      Object fields = objects.toArray();
      return loaded.getDeclaredConstructor(Object[].class).newInstance(fields);
    } catch (ReflectiveOperationException defect) {
      throw new IllegalStateException("generated code does not load", defect);
    }
  }
}
