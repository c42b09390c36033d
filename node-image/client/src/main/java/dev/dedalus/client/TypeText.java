package dev.dedalus.client;

import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.List;

/** Reads types as {@link Type} prints them: {@code set<(int, node)>}. */
public final class TypeText {
  private static final int DEPTH_MAX = 100;

  private final String text;
  private int position;

  private TypeText(String text) {
    this.text = text;
  }

  /**
   * Parses a type.
   *
   * @throws IllegalArgumentException if the text is not a type
   */
  public static Type parse(String text) {
    DeclaredType type = parseDeclared(text);
    if (!type.isPlain()) {
      throw new TypeText(text).wrong();
    }
    return type.stored();
  }

  /** Parses a type that can have records, lists and optional values. */
  static DeclaredType parseDeclared(String text) {
    TypeText reader = new TypeText(text.replace(" ", ""));
    DeclaredType type = reader.type(0);
    if (reader.position != reader.text.length()) {
      throw reader.wrong();
    }
    return type;
  }

  private DeclaredType type(int depth) {
    if (depth > DEPTH_MAX) {
      throw wrong();
    }
    DeclaredType type = required(depth + 1);
    return take("?") ? DeclaredType.collection(DeclaredType.Kind.OPTIONAL, type) : type;
  }

  private DeclaredType required(int depth) {
    boolean isRecord = take("{");
    if (isRecord || take("(")) {
      List<String> names = new ArrayList<>();
      List<DeclaredType> parts = new ArrayList<>();
      do {
        names.add(isRecord ? name() : "");
        parts.add(type(depth));
      } while (take(","));
      expect(isRecord ? "}" : ")");
      return isRecord ? DeclaredType.record(names, parts) : DeclaredType.tuple(parts);
    }
    boolean isList = take("list<");
    if (isList || take("set<")) {
      DeclaredType element = type(depth);
      expect(">");
      return DeclaredType.collection(
          isList ? DeclaredType.Kind.LIST : DeclaredType.Kind.SET, element);
    }
    for (Type.Basic basic : Type.Basic.values()) {
      if (take(basic.toString())) {
        return DeclaredType.of(basic);
      }
    }
    throw wrong();
  }

  private String name() {
    String name = text.substring(position, Math.max(position, text.indexOf(':', position)));
    expect(name + ":");
    return name;
  }

  private void expect(String token) {
    if (!take(token)) {
      throw wrong();
    }
  }

  private boolean take(String token) {
    boolean there = text.startsWith(token, position);
    if (there) {
      position += token.length();
    }
    return there;
  }

  private IllegalArgumentException wrong() {
    return new IllegalArgumentException("invalid type: " + text);
  }
}
