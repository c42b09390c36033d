package dev.dedalus.syntax;

import dev.dedalus.syntax.grammar.DedalusLexer;
import dev.dedalus.syntax.grammar.DedalusParser;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.function.Supplier;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.WritableToken;

/**
 * Sets the types of the tokens whose meaning depends on their neighbours. The grammar then needs
 * one token of lookahead, and no word is reserved, although a statement can end without a
 * terminator.
 */
final class ContextualTokens {
  private static final Set<Integer> ARROWS =
      Set.of(DedalusLexer.NOW, DedalusLexer.NEXT, DedalusLexer.SEND);
  private static final Set<Integer> SCRIPT_KEYWORDS =
      Set.of(
          DedalusLexer.CRASH,
          DedalusLexer.START,
          DedalusLexer.LOSE,
          DedalusLexer.HEAL,
          DedalusLexer.CLIENTS,
          DedalusLexer.NEVER,
          DedalusLexer.EVENTUALLY,
          DedalusLexer.LINEARIZABLE,
          DedalusLexer.WAIT,
          DedalusLexer.TIMED);
  private static final Set<Integer> BEFORE_VALUE =
      Set.of(DedalusLexer.LEFT_PARENTHESIS, DedalusLexer.LEFT_BRACE, DedalusLexer.COMMA);
  private static final Set<Integer> ENDS =
      Set.of(
          DedalusLexer.SEMICOLON,
          DedalusLexer.DOT,
          DedalusLexer.RIGHT_BRACE,
          DedalusLexer.AT,
          Token.EOF);

  private static final Set<Integer> BEFORE_COLUMN =
      Set.of(DedalusLexer.LEFT_PARENTHESIS, DedalusLexer.COMMA, DedalusLexer.BAR);
  private static final Set<Integer> BEFORE_ITEM =
      Set.of(DedalusLexer.COMMA, DedalusLexer.NEGATION, DedalusLexer.NOT);

  private final CommonTokenStream tokens;
  private final Recovery recovery;

  /** Whether the arrow of a rule is more recent than the start of a declaration. */
  private boolean isInBody;

  ContextualTokens(CommonTokenStream tokens, Recovery recovery) {
    this.tokens = tokens;
    this.recovery = recovery;
  }

  /** Passes over all tokens once. */
  void assign() {
    Deque<Integer> open = new ArrayDeque<>();
    for (int at = 0; at < tokens.size(); at++) {
      int next = type(at + 1);
      isInBody =
          ARROWS.contains(type(at))
              || (isInBody
                  && !(type(at) == DedalusLexer.ARROW
                      || (recovery.isDeclaration(at)
                          && TokenText.isName(next)
                          && next != DedalusLexer.ELSE)));
      switch (type(at)) {
        case DedalusLexer.LIST -> nameIf(next != DedalusLexer.LESS, at);
        case DedalusLexer.STATUS -> nameIf(next != DedalusLexer.INTEGER, at);
        case DedalusLexer.CHECK ->
            nameIf(next == DedalusLexer.AT || next == DedalusLexer.DOUBLE_COLON, at);
        case DedalusLexer.LEFT_PARENTHESIS, DedalusLexer.LEFT_BRACE -> open.push(at);
        case DedalusLexer.RIGHT_PARENTHESIS, DedalusLexer.RIGHT_BRACE -> {
          int name = open.isEmpty() ? -1 : open.pop() - 1;
          nameIf(type(name) == DedalusLexer.CHECK && ARROWS.contains(next), name);
          markReliable(name, at + 1);
        }
        case DedalusLexer.ARROW -> replies(at);
        case DedalusLexer.IDENTIFIER -> set(at, typeOfWord(at));
        case DedalusLexer.DOT ->
            set(at, selectsMember(at) ? DedalusParser.MEMBER_DOT : DedalusLexer.DOT);
        default -> {}
      }
    }
  }

  /**
   * Reads the head of a component, in which {@code survives f} and the brace after it are no
   * literal.
   */
  <T> T beforeBlock(Supplier<T> head) {
    int brace = tokens.index();
    while (type(brace) != DedalusLexer.LEFT_BRACE || BEFORE_VALUE.contains(type(brace - 1))) {
      if (type(brace++) == Token.EOF) {
        return head.get();
      }
    }
    set(brace, DedalusParser.BLOCK_BRACE);
    try {
      return head.get();
    } finally {
      set(brace, DedalusLexer.LEFT_BRACE);
    }
  }

  private int typeOfWord(int at) {
    boolean beforeName = TokenText.isName(type(at + 1));
    return switch (tokens.get(at).getText()) {
      case String word
          when word.equals("sum")
              && beforeName
              && type(at + 2) == DedalusLexer.COLON
              && BEFORE_COLUMN.contains(type(at - 1)) ->
          DedalusParser.SUM;
      case String word
          when word.equals("limit")
              && type(at - 1) == DedalusLexer.RIGHT_PARENTHESIS
              && type(at + 1) == DedalusLexer.INTEGER ->
          DedalusParser.LIMIT;
      case String word when word.equals("fired") && beforeName && beginsItem(at) ->
          DedalusParser.FIRED;
      default -> DedalusLexer.IDENTIFIER;
    };
  }

  /** Marks the word after the columns of a relation, if they belong to a channel's declaration. */
  private void markReliable(int relation, int word) {
    if (type(word) != DedalusLexer.IDENTIFIER || !tokens.get(word).getText().equals("reliable")) {
      return;
    }
    int start = relation;
    while (type(start - 1) == DedalusLexer.DOUBLE_COLON) {
      start -= 2;
    }
    if (type(start - 1) == DedalusLexer.CHANNEL && !Recovery.followsName(type(word + 1))) {
      set(word, DedalusParser.RELIABLE);
    }
  }

  /** A list of names can end with `fired` too, just before a rule. */
  private boolean beginsItem(int at) {
    int before = type(at - 1);
    boolean isInList = before == DedalusLexer.COMMA && TokenText.isName(type(at - 2)) && !isInBody;
    return type(at + 1) != DedalusLexer.ELSE
        && Recovery.followsName(type(at + 2))
        && !isInList
        && (ARROWS.contains(before)
            || BEFORE_ITEM.contains(before)
            || (before == DedalusLexer.NOTIN && !TokenText.isName(type(at - 2))));
  }

  private void replies(int arrow) {
    int at = arrow;
    do {
      at++;
      if (type(at) == DedalusLexer.IDENTIFIER
          && tokens.get(at).getText().equals("otherwise")
          && TokenText.isName(type(at + 1))
          && !(recovery.isDeclaration(at + 1) && TokenText.isName(type(at + 2)))) {
        set(at++, DedalusParser.OTHERWISE);
      }
      at++;
      if (type(at) == DedalusLexer.IDENTIFIER
          && tokens.get(at).getText().equals("waits")
          && !Recovery.followsName(type(at + 1))) {
        set(at++, DedalusParser.WAITS);
      }
    } while ((TokenText.isName(type(at - 1)) || type(at - 1) == DedalusParser.WAITS)
        && (type(at) == DedalusLexer.COMMA || type(at) == DedalusLexer.DOUBLE_COLON));
  }

  private boolean selectsMember(int dot) {
    return TokenText.isName(type(dot - 1))
        && TokenText.isName(type(dot + 1))
        && tokens.get(dot - 1).getStopIndex() + 2 == tokens.get(dot + 1).getStartIndex()
        && !beginsStatement(dot + 1);
  }

  private boolean beginsStatement(int word) {
    int next = type(word + 1);
    boolean hasOperand =
        TokenText.isName(next)
            || next == DedalusLexer.INTEGER
            || next == DedalusLexer.STRING
            || next == DedalusLexer.NOT;
    boolean standsAlone = type(word) == DedalusLexer.WAIT || type(word) == DedalusLexer.TIMED;
    return Recovery.followsName(next)
        || next == DedalusLexer.COLON
        || (hasOperand && (recovery.isDeclaration(word) || SCRIPT_KEYWORDS.contains(type(word))))
        || (standsAlone && ENDS.contains(next));
  }

  private void nameIf(boolean isName, int index) {
    if (isName) {
      set(index, DedalusLexer.IDENTIFIER);
    }
  }

  private void set(int index, int type) {
    ((WritableToken) tokens.get(index)).setType(type);
  }

  private int type(int index) {
    return index >= 0 && index < tokens.size() ? tokens.get(index).getType() : Token.EOF;
  }
}
