package dev.dedalus.engine;

import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.function.Consumer;

/** A hidden class of this package that has one object. */
final class GeneratedClass {
  private GeneratedClass() {}

  /** The bytes of a final class that extends another, with a constructor that takes nothing. */
  static byte[] write(ClassDesc name, Class<?> parent, Consumer<ClassBuilder> methods) {
    ClassDesc extended = BodyWriter.desc(parent);
    return ClassFile.of()
        .build(
            name,
            type -> {
              type.withFlags(ClassFile.ACC_FINAL | ClassFile.ACC_SUPER)
                  .withSuperclass(extended)
                  .withMethodBody(
                      INIT_NAME,
                      MTD_void,
                      0,
                      code -> code.aload(0).invokespecial(extended, INIT_NAME, MTD_void).return_());
              methods.accept(type);
            });
  }

  /**
   * Loads the class, and makes its object.
   *
   * @param constants the objects of its {@link Constants}
   */
  static <T> T load(byte[] bytes, Class<T> parent, List<Object> constants) {
    try {
      Class<?> loaded =
          MethodHandles.lookup()
              .defineHiddenClassWithClassData(bytes, constants, true)
              .lookupClass();
      return parent.cast(loaded.getDeclaredConstructor().newInstance());
    } catch (ReflectiveOperationException defect) {
      throw new IllegalStateException("generated code does not load", defect);
    }
  }
}
