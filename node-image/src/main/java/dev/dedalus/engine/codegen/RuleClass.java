package dev.dedalus.engine.codegen;

import static java.lang.constant.ConstantDescs.INIT_NAME;

import dev.dedalus.engine.plan.NotCompiledException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodHandles;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Builds and loads a class with rules, in a form that the shards of a process share if possible.
 *
 * @param members writes the methods, and may be called twice
 */
record RuleClass<T>(
    ClassDesc name, Class<T> parent, BiConsumer<ClassBuilder, RuleObjects> members) {
  /** The JIT compiler does not compile longer methods. */
  static final int METHOD_BYTES_MAX = 8_000;

  /**
   * Returns the instance for one engine.
   *
   * @throws NotCompiledException if a rule is too long
   */
  T instantiate(Optional<SharedRuleClasses> shared) {
    return shared.flatMap(this::share).orElseGet(this::load);
  }

  private T load() {
    RuleObjects objects = new RuleObjects(name, false);
    byte[] bytes = generate(type -> members.accept(type, objects));
    return HiddenClasses.load(MethodHandles.lookup(), bytes, parent, objects.objects());
  }

  /** Returns empty if the code is too long with fields, which take more bytes than constants. */
  private Optional<T> share(SharedRuleClasses classes) {
    RuleObjects objects = new RuleObjects(name, true);
    try {
      byte[] bytes =
          generate(type -> {
            members.accept(type, objects);
            objects.writeFields(type, parent);
          });
      return Optional.of(parent.cast(classes.instantiate(bytes, objects.objects())));
    } catch (NotCompiledException tooLong) {
      return Optional.empty();
    }
  }

  private byte[] generate(Consumer<ClassBuilder> all) {
    byte[] bytes;
    try {
      bytes = HiddenClasses.write(name, parent, all);
    } catch (IllegalArgumentException tooLarge) {
      // The class file library reports a method or a constant pool over its 64 KiB limit this way.
      throw new NotCompiledException("the rules do not fit in a class: " + tooLarge.getMessage());
    }
    checkLengths(ClassFile.of().parse(bytes));
    return bytes;
  }

  private static void checkLengths(ClassModel code) {
    for (MethodModel method : code.methods()) {
      int length = method.code().map(found -> ((CodeAttribute) found).codeLength()).orElse(0);
      if (length > METHOD_BYTES_MAX && !method.methodName().equalsString(INIT_NAME)) {
        throw new NotCompiledException("a rule takes " + length + " bytes of code");
      }
    }
  }
}
