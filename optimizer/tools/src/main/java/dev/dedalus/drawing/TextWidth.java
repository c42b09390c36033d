package dev.dedalus.drawing;

/** How much space a text takes, in any of the usual fonts: as in a broad one. */
final class TextWidth {
  private static final String NARROW = "!',.:;iIjl|";
  private static final String SLIM = " ()-/[]frt\"_";
  private static final String BROAD = "%@MWmw";

  private TextWidth() {}

  /**
   * The width in pixels.
   *
   * @param size of the font
   */
  static double of(String text, double size) {
    return size * text.codePoints().mapToDouble(TextWidth::of).sum();
  }

  private static double of(int character) {
    if (NARROW.indexOf(character) >= 0) {
      return 0.32;
    }
    if (SLIM.indexOf(character) >= 0) {
      return 0.42;
    }
    if (BROAD.indexOf(character) >= 0 || character > 0x1100) {
      return 1;
    }
    return Character.isUpperCase(character) ? 0.72 : 0.63;
  }

  /** The text, or so much of its beginning that it is not wider than that. */
  static String shortened(String text, double size, double most) {
    if (of(text, size) <= most) {
      return text;
    }
    int end = text.length();
    while (end > 1 && of(text.substring(0, end) + "…", size) > most) {
      end = text.offsetByCodePoints(end, -1);
    }
    return text.substring(0, end) + "…";
  }
}
