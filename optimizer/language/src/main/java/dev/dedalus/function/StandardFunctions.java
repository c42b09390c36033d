package dev.dedalus.function;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.stream.Stream;

/** All functions of the language on one page. */
final class StandardFunctions {
  private StandardFunctions() {}

  /** The functions that every program may declare. */
  static List<ProgramFunction> all() {
    return List.of(
        new HashFunction("hash", CanonicalBytes::hash, CanonicalBytes::hash), // to an int
        new HashFunction("mix", CanonicalBytes::mix, CanonicalBytes::mix), // independent of hash
        new ByteSize(), // the length of the canonical encoding
        new Upper(), // text in capital letters
        new Sign(), // a code that only who has the key can make
        new Verify(), // whether a code is that of a key and a value
        new Sealing("encrypt", SyntheticIv::seal), // bytes that only who has the key can read
        new Sealing("decrypt", SyntheticIv::open), // what was encrypted, if nobody changed it
        new Pack(), // the canonical encoding
        new Unpack(Type.Basic.BYTES, _ -> true), // its inverse; a declaration gives the type
        new SetFunction(SetFunction.Kind.SIZE),
        new SetFunction(SetFunction.Kind.CONTAINS),
        new TextFunction(TextFunction.Kind.LENGTH),
        new TextFunction(TextFunction.Kind.STARTS_WITH),
        new TextFunction(TextFunction.Kind.CONCAT),
        new TextFunction(TextFunction.Kind.PREFIX_END),
        new StringFunction(StringFunction.Kind.LOWER),
        new StringFunction(StringFunction.Kind.TRIM),
        new StringFunction(StringFunction.Kind.SUBSTRING),
        new StringFunction(StringFunction.Kind.INDEX_OF),
        new StringFunction(StringFunction.Kind.TO_STRING),
        new StringFunction(StringFunction.Kind.TO_INT),
        new WrappingFunction(WrappingFunction.Kind.ADD),
        new WrappingFunction(WrappingFunction.Kind.SUB),
        new WrappingFunction(WrappingFunction.Kind.MUL));
  }

  /** The functions of generated rules, which have only their names with {@code self::}. */
  static List<ProgramFunction> internal() {
    return Stream.<ProgramFunction>concat(
            Stream.of(
                new SetInsertion(),
                new SlotFunction(),
                new Unpack(Type.Basic.BYTES, _ -> true, true)),
            Stream.of(ArithmeticFailure.Kind.values()).map(ArithmeticFailure::new))
        .toList();
  }
}
