package dev.dedalus.engine.codegen;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DynamicConstantDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the objects that generated code uses, such as tables, and emits the code that loads
 * them. In a class with one instance they are constants, so that the JIT compiler can specialize
 * the code for them. In a class that the engines of several shards share, they are fields.
 */
final class RuleObjects {
  private final ClassDesc owner;
  private final boolean shared;
  private final List<Object> objects = new ArrayList<>();
  private final IdentityHashMap<Object, Integer> numbers = new IdentityHashMap<>();
  private final Map<Use, String> fields = new LinkedHashMap<>();

  /** An object, and the type as which the code loads it. */
  private record Use(int number, ClassDesc type) {}

  RuleObjects(ClassDesc owner, boolean shared) {
    this.owner = owner;
    this.shared = shared;
  }

  /** Pushes an object, typed as its own class. */
  CodeBuilder load(CodeBuilder code, Object object) {
    return load(code, object, object.getClass());
  }

  /** Pushes an object, typed as a class that generated code can access. */
  CodeBuilder load(CodeBuilder code, Object object, Class<?> type) {
    Use use = new Use(number(object), HiddenClasses.desc(type));
    if (shared) {
      String field = fields.computeIfAbsent(use, added -> "object" + fields.size());
      return code.aload(code.receiverSlot()).getfield(owner, field, use.type());
    }
    return code.loadConstant(
        DynamicConstantDesc.ofNamed(
            ConstantDescs.BSM_CLASS_DATA_AT, ConstantDescs.DEFAULT_NAME, use.type(), use.number()));
  }

  private int number(Object object) {
    return numbers.computeIfAbsent(
        object,
        added -> {
          objects.add(added);
          return objects.size() - 1;
        });
  }

  /** Declares the fields, and a constructor that takes {@link #objects} as an array. */
  void writeFields(ClassBuilder type, Class<?> parent) {
    fields.forEach((use, name) ->
        type.withField(name, use.type(), ClassFile.ACC_PRIVATE | ClassFile.ACC_FINAL));
    type.withMethodBody(
        INIT_NAME,
        MethodTypeDesc.of(CD_void, CD_Object.arrayType()),
        ClassFile.ACC_PUBLIC,
        code -> {
          code.aload(0).invokespecial(HiddenClasses.desc(parent), INIT_NAME, MTD_void);
          fields.forEach((use, name) ->
              code.aload(0)
                  .aload(1)
                  .loadConstant(use.number())
                  .aaload()
                  .checkcast(use.type())
                  .putfield(owner, name, use.type()));
          code.return_();
        });
  }

  /** Returns the objects in the order of their first use. */
  List<Object> objects() {
    return List.copyOf(objects);
  }
}
