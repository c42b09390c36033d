package dev.dedalus.advice.source;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.DeltaType;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.Lexeme;
import dev.dedalus.syntax.Parser;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A three-way merge of one statement. It applies the difference between two canonical forms to the
 * author's spelling:
 *
 * <pre>
 * written   timer t every 1s;
 * before    timer t every 1000ms;
 * after     timer t(k) 1000ms after held(k);
 * result    timer t(k) 1s after held(k);
 * </pre>
 */
final class TokenMerge {
  private static final Set<String> ARROWS = Set.of(":-", ":+", ":~");

  /** A token, after its white space and comments. */
  private record Word(String space, String text) {
    boolean hasComment() {
      return !space.isBlank();
    }

    boolean hasLayout() {
      return !space.isEmpty() && !space.equals(" ");
    }
  }

  /**
   * The neighbor next to which an insertion goes, if the author has further tokens in between, such
   * as a parenthesis.
   */
  private enum Anchor {
    PREVIOUS,
    NEXT
  }

  private TokenMerge() {}

  /**
   * Returns the merged statement, or the canonical one with the comments if the changes conflict.
   */
  static String of(String written, String before, String after) {
    List<Word> own = words(written);
    List<Word> wanted = words(after);
    List<String> base = texts(words(before));
    int[] positions = positions(base, texts(own));
    // The statements of tests and the heads of blocks cannot be parsed alone.
    boolean isParsable = parsed(written).equals(parsed(before));
    for (Anchor anchor : Anchor.values()) {
      List<Word> merged = new ArrayList<>(own);
      DiffUtils.diff(base, texts(wanted))
          .getDeltas()
          .reversed()
          .forEach(delta -> apply(delta, anchor, positions, wanted, merged));
      String result = aligned(merged, own);
      if (!isParsable || parsed(result).equals(parsed(after))) {
        return result;
      }
    }
    return comments(own).stripLeading() + after;
  }

  /** Returns the position of each canonical token among the written ones, or -1. */
  private static int[] positions(List<String> base, List<String> written) {
    int[] positions = new int[base.size()];
    for (AbstractDelta<String> delta : DiffUtils.diff(base, written, true).getDeltas()) {
      for (int i = 0; i < delta.getSource().size(); i++) {
        positions[delta.getSource().getPosition() + i] =
            delta.getType() == DeltaType.EQUAL ? delta.getTarget().getPosition() + i : -1;
      }
    }
    return positions;
  }

  private static void apply(
      AbstractDelta<String> delta,
      Anchor anchor,
      int[] positions,
      List<Word> wanted,
      List<Word> merged) {
    int from = delta.getSource().getPosition();
    int to = from + delta.getSource().size();
    int afterPrevious = Arrays.stream(positions, 0, from).max().orElse(-1) + 1;
    int atNext =
        Arrays.stream(positions, to, positions.length)
            .filter(at -> at >= 0)
            .min()
            .orElse(merged.size());
    int start = from < to && positions[from] >= 0 ? positions[from] : afterPrevious;
    int end = from < to && positions[to - 1] >= 0 ? positions[to - 1] + 1 : atNext;
    if (from == to) {
      start =
          anchor == Anchor.PREVIOUS && from > 0 && positions[from - 1] >= 0
              ? afterPrevious
              : atNext;
      end = start;
    }
    int following = delta.getTarget().getPosition() + delta.getTarget().size();
    if (end < merged.size() && following < wanted.size() && !merged.get(end).hasLayout()) {
      merged.set(end, new Word(wanted.get(following).space(), merged.get(end).text()));
    }
    List<Word> replaced = merged.subList(start, end);
    List<Word> inserted =
        new ArrayList<>(wanted.subList(delta.getTarget().getPosition(), following));
    if (replaced.stream().anyMatch(Word::hasComment)) {
      inserted.addFirst(new Word(comments(replaced), ""));
    } else if (!replaced.isEmpty() && !inserted.isEmpty() && replaced.getFirst().hasLayout()) {
      inserted.set(0, new Word(replaced.getFirst().space(), inserted.getFirst().text()));
    }
    replaced.clear();
    replaced.addAll(inserted);
  }

  /** Joins the words, and keeps a padded arrow in its column if there is room. */
  private static String aligned(List<Word> merged, List<Word> own) {
    int headWidth =
        own.stream()
            .takeWhile(word -> !ARROWS.contains(word.text()))
            .mapToInt(word -> word.space().length() + word.text().length())
            .sum();
    StringBuilder out = new StringBuilder();
    for (Word word : merged) {
      boolean isPadded = ARROWS.contains(word.text()) && word.space().matches(" {2,}");
      out.append(
              isPadded
                  ? " ".repeat(Math.max(1, headWidth + word.space().length() - out.length()))
                  : word.space())
          .append(word.text());
    }
    return out.toString();
  }

  private static String comments(List<Word> words) {
    return words.stream().filter(Word::hasComment).map(Word::space).collect(Collectors.joining());
  }

  private static List<Declaration> parsed(String statement) {
    return Parser.statements(new IncludedText("", statement)).statements();
  }

  private static List<Word> words(String text) {
    List<Word> words = new ArrayList<>();
    int end = 0;
    for (Lexeme token : Lexeme.all(text)) {
      words.add(new Word(text.substring(end, token.start()), token.text()));
      end = token.end();
    }
    return words;
  }

  private static List<String> texts(List<Word> words) {
    return words.stream().map(Word::text).toList();
  }
}
