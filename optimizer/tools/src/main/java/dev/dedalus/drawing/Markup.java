package dev.dedalus.drawing;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * An element of HTML or SVG, well-formed as XML too. What comes from a program becomes text or an
 * attribute here, never markup.
 */
final class Markup {
  /** Elements that have no end tag where they are empty. */
  private static final Set<String> SHORT = Set.of("link", "meta", "path", "rect");

  /** Elements that stand in the line of the one before. */
  private static final Set<String> INLINE =
      Set.of("b", "code", "h2", "small", "span", "td", "th", "tspan");

  private final String name;
  private final StringBuilder attributes = new StringBuilder();
  private final StringBuilder content = new StringBuilder();

  private Markup(String name) {
    this.name = name;
  }

  /**
   * An element.
   *
   * @param attributes names and values in turn
   */
  static Markup of(String name, String... attributes) {
    Markup element = new Markup(name);
    for (int i = 0; i < attributes.length; i += 2) {
      element.attributes.append(' ').append(attributes[i]).append("=\"");
      element.attributes.append(escaped(attributes[i + 1]).replace("\"", "&quot;")).append('"');
    }
    return element;
  }

  Markup text(String text) {
    content.append(escaped(text));
    return this;
  }

  /** Text of which pieces between back quotes are code. */
  Markup prose(String text) {
    String[] pieces = text.split("`", -1);
    for (int i = 0; i < pieces.length; i++) {
      if (i % 2 == 0) {
        text(pieces[i]);
      } else {
        add(Markup.of("code").text(pieces[i]));
      }
    }
    return this;
  }

  Markup add(Markup... children) {
    return add(List.of(children));
  }

  Markup add(List<Markup> children) {
    for (Markup child : children) {
      content.append(INLINE.contains(child.name) ? "" : "\n").append(child);
    }
    return this;
  }

  /** A length in pixels, to a tenth. */
  static String number(double number) {
    String text = String.format(Locale.ROOT, "%.1f", number);
    return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
  }

  private static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    text.codePoints()
        .forEach(character -> {
          switch (character) {
            case '&' -> escaped.append("&amp;");
            case '<' -> escaped.append("&lt;");
            case '>' -> escaped.append("&gt;");
            default -> escaped.appendCodePoint(isAllowed(character) ? character : 0xfffd);
          }
        });
    return escaped.toString();
  }

  /** Whether a document of XML may contain a character. */
  private static boolean isAllowed(int character) {
    return character == '\n'
        || character == '\t'
        || (character >= 0x20 && character < 0xd800)
        || (character >= 0xe000 && character != 0xfffe && character != 0xffff);
  }

  @Override
  public String toString() {
    String start = "<" + name + attributes;
    return content.isEmpty() && SHORT.contains(name)
        ? start + "/>"
        : start + ">" + content + "</" + name + ">";
  }
}
