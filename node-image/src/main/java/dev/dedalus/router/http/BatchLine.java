package dev.dedalus.router.http;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The place of one request in the body of a batch. */
record BatchLine(int offset, int length) {
  static final int COUNT_MAX = 1024;

  private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

  /** Returns the lines that are not blank. */
  static List<BatchLine> split(byte[] body) throws ProblemException {
    if (body.length >= 2 && (body[0] == 0 || body[1] == 0 || (body[0] & 0xFE) == 0xFE)) {
      throw new ProblemException(Problem.body("the body looks like UTF-16; send a batch in UTF-8"));
    }
    List<BatchLine> lines = new ArrayList<>();
    int mark = BYTE_ORDER_MARK.length;
    int at =
        Arrays.equals(body, 0, Math.min(mark, body.length), BYTE_ORDER_MARK, 0, mark) ? mark : 0;
    for (; at < body.length; at++) {
      if (isBlank(body[at])) {
        continue;
      }
      if (lines.size() == COUNT_MAX) {
        throw new ProblemException(Problem.batchTooLarge(COUNT_MAX));
      }
      int start = at;
      while (at < body.length && body[at] != '\n') {
        at++;
      }
      lines.add(new BatchLine(start, at - start));
    }
    return lines;
  }

  private static boolean isBlank(byte character) {
    return character == '\n' || character == '\r' || character == ' ' || character == '\t';
  }
}
