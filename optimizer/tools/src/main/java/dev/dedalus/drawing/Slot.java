package dev.dedalus.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A place in a row of a {@link Grid}: a box, or a wire on its way, with its label or without. Where
 * it is from left to right is found out step by step.
 */
final class Slot {
  /** How near to the corner of a box wires end. */
  private static final double CORNER = 10;

  /** Of the way to the nearer of its boxes, how much a wire gives up to be near the other. */
  private static final double PULL = 0.1;

  /** From a box by a label to another. */
  private static final int SHORTEST_WAY = 3;

  private final Optional<Box> box;
  private final double width;
  private final double height;
  private final double wire;
  private final List<Slot> above = new ArrayList<>();
  private final List<Slot> below = new ArrayList<>();
  private List<Slot> way = List.of();
  private int number;
  private double left;

  private Slot(Optional<Box> box, double width, double height, double wire) {
    this.box = box;
    this.width = width;
    this.height = height;
    this.wire = wire;
  }

  static Slot of(Box box, double width, double height) {
    return new Slot(Optional.of(box), width, height, width / 2);
  }

  /** A wire that runs down at a distance from the left. */
  static Slot ofWire(double width, double height, double wire) {
    return new Slot(Optional.empty(), width, height, wire);
  }

  /** Leads a wire from a box to another, one slot a row. */
  static void connect(List<Slot> way) {
    for (int i = 1; i < way.size(); i++) {
      way.get(i - 1).below.add(way.get(i));
      way.get(i).above.add(way.get(i - 1));
      way.get(i - 1).way = way;
    }
  }

  Optional<Box> box() {
    return box;
  }

  double width() {
    return width;
  }

  double height() {
    return height;
  }

  List<Slot> above() {
    return above;
  }

  List<Slot> below() {
    return below;
  }

  /** Its number in the row. */
  int number() {
    return number;
  }

  void number(int given) {
    number = given;
  }

  double left() {
    return left;
  }

  void left(double given) {
    left = given;
  }

  /** Where its wire runs; the middle of a box. */
  double wire() {
    return left + wire;
  }

  /** The place nearest to a wire at which it can end here. */
  double end(double other) {
    return box.isEmpty() ? wire() : Math.clamp(other, left + CORNER, left + width - CORNER);
  }

  /**
   * Where it would like to begin.
   *
   * @param near whether wires want to be near both their boxes, or else only straight
   */
  double wanted(boolean near) {
    return box.isPresent() ? wantedByBox() : wantedByWire(near) - wire;
  }

  private double wantedByWire(boolean near) {
    double middle =
        way.subList(1, way.size() - 1).stream().mapToDouble(Slot::wire).average().orElse(0);
    if (!near && way.size() > SHORTEST_WAY) {
      return middle;
    }
    double upper = way.getFirst().end(middle);
    double lower = way.getLast().end(middle);
    boolean isUpper = Math.abs(upper - middle) < Math.abs(lower - middle);
    double pull = near ? PULL * (upper - lower) : 0;
    return isUpper ? upper - pull : lower + pull;
  }

  /** Amid what is connected with it, but so that all wires meet it, if that is possible. */
  private double wantedByBox() {
    List<Slot> others = new ArrayList<>(above);
    others.addAll(below);
    if (others.isEmpty()) {
      return left;
    }
    double middle =
        others.stream().mapToDouble(other -> other.left + other.width / 2).average().orElse(0);
    double first = others.stream().mapToDouble(Slot::wire).min().orElse(0);
    double last = others.stream().mapToDouble(Slot::wire).max().orElse(0);
    double least = last - width + CORNER;
    double most = first - CORNER;
    return least > most ? (least + most) / 2 : Math.clamp(middle - width / 2, least, most);
  }
}
