package dev.dedalus.drawing;

import dev.dedalus.plan.Route;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A dataflow in rows: layers of boxes, and between each two a row of wires with their labels. So
 * each label has a place of its own, and each wire that passes a box or a label has one beside it.
 */
final class Grid {
  private static final double LANE = 10;

  private final List<List<Slot>> rows = new ArrayList<>();
  private final List<Course> courses = new ArrayList<>();
  private final Map<String, Integer> layers;
  private final Map<String, Slot> boxes = new HashMap<>();

  /**
   * The way of a wire.
   *
   * @param slots from the upper box to the lower
   * @param label one of these
   * @param down whether messages go that way
   */
  record Course(Wire wire, List<Slot> slots, Slot label, boolean down) {}

  private Grid(Dataflow flow) {
    layers = Layers.of(flow);
    int last = layers.values().stream().mapToInt(Integer::intValue).max().orElse(0);
    for (int row = 0; row <= 2 * last; row++) {
      rows.add(new ArrayList<>());
    }
    for (Box box : flow.boxes()) {
      Slot slot = Figures.slot(box);
      boxes.put(box.name(), slot);
      rows.get(2 * layer(box.name())).add(slot);
    }
    // Those that have a choice where their label is come last.
    flow.wires().stream().sorted(Comparator.comparingInt(this::length)).forEach(this::lay);
  }

  static Grid of(Dataflow flow) {
    Grid grid = new Grid(flow);
    RowOrder.arrange(grid.rows);
    Columns.settle(grid.rows);
    if (grid.beginsOnTheRight()) {
      RowOrder.mirror(grid.rows);
      Columns.settle(grid.rows);
    }
    return grid;
  }

  /** People look for the beginning on the left, and narrow windows show that side first. */
  private boolean beginsOnTheRight() {
    double right =
        rows.stream()
            .flatMap(List::stream)
            .mapToDouble(slot -> slot.left() + slot.width())
            .max()
            .orElse(0);
    return box(Route.CLIENT).wire() > right / 2;
  }

  /** From top to bottom, each from left to right. */
  List<List<Slot>> rows() {
    return rows;
  }

  List<Course> courses() {
    return courses;
  }

  private int layer(String box) {
    return layers.getOrDefault(box, 0);
  }

  private int length(Wire wire) {
    return Math.abs(layer(wire.from()) - layer(wire.to()));
  }

  private void lay(Wire wire) {
    boolean down = layer(wire.from()) < layer(wire.to());
    int first = 2 * layer(down ? wire.from() : wire.to());
    int last = 2 * layer(down ? wire.to() : wire.from());
    int labelled = first + 1;
    for (int row = first + 3; row < last; row += 2) {
      labelled = width(row) < width(labelled) ? row : labelled;
    }
    Slot label = Figures.slot(wire);
    List<Slot> slots = new ArrayList<>();
    slots.add(box(down ? wire.from() : wire.to()));
    for (int row = first + 1; row < last; row++) {
      Slot slot = row == labelled ? label : Slot.ofWire(LANE, 0, LANE / 2);
      rows.get(row).add(slot);
      slots.add(slot);
    }
    slots.add(box(down ? wire.to() : wire.from()));
    Slot.connect(slots);
    courses.add(new Course(wire, slots, label, down));
  }

  private double width(int row) {
    return rows.get(row).stream().mapToDouble(Slot::width).sum();
  }

  private Slot box(String name) {
    Slot slot = boxes.get(name);
    if (slot == null) {
      throw new IllegalArgumentException("no box " + name);
    }
    return slot;
  }
}
