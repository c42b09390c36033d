package dev.dedalus.engine;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntUnaryOperator;

/**
 * Numbers of rows or texts by their hashes: those whose hashes end in the same bits are a chain.
 */
final class Chains {
  private static final int FIRST = 16;

  /** For each chain its first number, from 1; 0 where there is none. */
  private int[] heads = new int[2 * FIRST];

  /** For each number its hash, and behind that the next number of its chain. */
  private int[] links = new int[2 * FIRST];

  private int size;

  /** The first number that may have a hash, or {@link Table#NONE}. */
  int first(int hash) {
    return heads[hash & (heads.length - 1)] - 1;
  }

  /** The number after one in its chain, or {@link Table#NONE}. */
  int next(int number) {
    return links[2 * number + 1];
  }

  int hash(int number) {
    return links[2 * number];
  }

  /** How many numbers there are. */
  int size() {
    return size;
  }

  /** How many chains there are: a power of two. */
  int capacity() {
    return heads.length;
  }

  /** Whether it is time to {@link #arrange} the numbers in more chains. */
  boolean isFull() {
    return 2 * size > heads.length;
  }

  void add(int number, int hash) {
    if (2 * number >= links.length) {
      makeRoom(number);
    }
    int at = hash & (heads.length - 1);
    links[2 * number] = hash;
    links[2 * number + 1] = heads[at] - 1;
    heads[at] = number + 1;
    size++;
  }

  private void makeRoom(int number) {
    links = Arrays.copyOf(links, 4 * Integer.highestOneBit(number));
  }

  void remove(int number) {
    int at = hash(number) & (heads.length - 1);
    int before = heads[at] - 1;
    if (before == number) {
      heads[at] = next(number) + 1;
    } else {
      while (next(before) != number) {
        before = next(before);
      }
      links[2 * before + 1] = next(number);
    }
    size--;
  }

  /** Takes all away, in time that their number decides; none is as large as {@code top}. */
  void clear(int top) {
    if (top > heads.length / FIRST + 2) {
      Arrays.fill(heads, 0);
    } else {
      for (int number = 0; number < top && 2 * number < links.length; number++) {
        heads[hash(number) & (heads.length - 1)] = 0;
      }
    }
    size = 0;
  }

  /** All numbers, ascending. */
  int[] all() {
    BitSet present = new BitSet();
    for (int head : heads) {
      for (int number = head - 1; number >= 0; number = next(number)) {
        present.set(number);
      }
    }
    int[] all = new int[size];
    for (int i = 0, number = -1; i < all.length; i++) {
      number = present.nextSetBit(number + 1);
      all[i] = number;
    }
    return all;
  }

  /** Gives {@link #all} numbers their hashes anew, in twice as many chains if these are full. */
  void arrange(int[] all, IntUnaryOperator hashes) {
    heads = new int[isFull() ? 2 * heads.length : heads.length];
    size = 0;
    for (int number : all) {
      add(number, hashes.applyAsInt(number));
    }
  }

  /** How many numbers the longest chain has. */
  int longest() {
    int longest = 0;
    for (int head : heads) {
      int length = 0;
      for (int number = head - 1; number >= 0; number = next(number)) {
        length++;
      }
      longest = Math.max(longest, length);
    }
    return longest;
  }
}
