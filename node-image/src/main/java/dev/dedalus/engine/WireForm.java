package dev.dedalus.engine;

import dev.dedalus.value.Type;

/** How a leaf travels. */
enum WireForm {
  INT("Int", 8),
  HALF_CLIENT("HalfClient", 8),
  NODE("Node", NodeCodes.BYTES),
  BOOL("Bool", 1),
  STRING("String", 4),
  BYTES("Bytes", 4),
  SET("Set", 4);

  /** What the names of its methods in {@link WireColumns} end with. */
  final String noun;

  /** How many it takes; those of a text, or the elements of a set, follow. */
  final int bytes;

  WireForm(String noun, int bytes) {
    this.noun = noun;
    this.bytes = bytes;
  }

  static WireForm of(Leaf leaf) {
    return switch (leaf.type()) {
      case Type.Basic.INT -> INT;
      case Type.Basic.CLIENT -> HALF_CLIENT;
      case Type.Basic.NODE -> NODE;
      case Type.Basic.BOOL -> BOOL;
      case Type.Basic.STRING -> STRING;
      case Type.Basic.BYTES -> BYTES;
      case Type.SetOf _, Type.Tuple _ -> SET;
    };
  }
}
