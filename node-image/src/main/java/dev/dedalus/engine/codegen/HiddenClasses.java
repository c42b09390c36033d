package dev.dedalus.engine.codegen;

import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.function.Consumer;

/** Builds and loads hidden classes that have a single instance. */
public final class HiddenClasses {
  private HiddenClasses() {}

  /** Returns the descriptor by which bytecode refers to a class. */
  public static ClassDesc desc(Class<?> type) {
    return ClassDesc.ofDescriptor(type.descriptorString());
  }

  /** Builds a final subclass of {@code parent} that has a constructor without parameters. */
  public static byte[] write(ClassDesc name, Class<?> parent, Consumer<ClassBuilder> methods) {
    ClassDesc extended = desc(parent);
    return ClassFile.of()
        .build(
            name,
            type -> {
              type.withFlags(ClassFile.ACC_PUBLIC | ClassFile.ACC_FINAL | ClassFile.ACC_SUPER)
                  .withSuperclass(extended)
                  .withMethodBody(
                      INIT_NAME,
                      MTD_void,
                      ClassFile.ACC_PUBLIC,
                      code -> code.aload(0).invokespecial(extended, INIT_NAME, MTD_void).return_());
              methods.accept(type);
            });
  }

  /**
   * Defines the hidden class and creates its only instance.
   *
   * @param lookup of the package that the class is named in; it determines what the class may
   *     access
   * @param constants the class data
   */
  public static <T> T load(
      MethodHandles.Lookup lookup, byte[] bytes, Class<T> parent, List<Object> constants) {
    try {
      Class<?> loaded = lookup.defineHiddenClassWithClassData(bytes, constants, true).lookupClass();
      return parent.cast(loaded.getDeclaredConstructor().newInstance());
    } catch (ReflectiveOperationException defect) {
      throw new IllegalStateException("generated code does not load", defect);
    }
  }
}
