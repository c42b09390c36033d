package dev.dedalus.crds.manifest;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Reads YAML documents into trees with places. SnakeYAML resolves the aliases. */
final class YamlTree {
  private static final String MERGE = "<<";
  private static final int DEPTH_MAX = 50;

  /** Aliases of aliases would otherwise expand exponentially. */
  private static final int REPEATED_VALUES_MAX = 10_000;

  private final Set<Node> visited = Collections.newSetFromMap(new IdentityHashMap<>());
  private int repeatedValues;

  /** The latest place in the text that was reached, for errors that have no place of their own. */
  private Place reached = Place.START;

  /** The text is not YAML. */
  static final class YamlException extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient Place place;

    YamlException(Place place, String message) {
      super(message);
      this.place = place;
    }

    Place place() {
      return place;
    }

    String sentence() {
      return Objects.requireNonNull(getMessage());
    }
  }

  private YamlTree() {}

  /** Returns the documents of a text, without the empty ones. */
  static List<Located> read(String text) throws YamlException {
    YamlTree tree = new YamlTree();
    try {
      return tree.documents(tree.composer(text));
    } catch (MarkedYAMLException e) {
      Place place = e.getProblemMark() == null ? tree.reached : place(e.getProblemMark(), 1);
      throw new YamlException(
          place, firstLine(Objects.toString(e.getProblem(), String.valueOf(e.getMessage()))));
    } catch (YAMLException e) {
      throw new YamlException(tree.reached, firstLine(String.valueOf(e.getMessage())));
    }
  }

  private Composer composer(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(REPEATED_VALUES_MAX);
    options.setNestingDepthLimit(DEPTH_MAX);
    options.setTagInspector(_ -> true);
    ParserImpl parser =
        new ParserImpl(new StreamReader(text), options) {
          @Override
          public Event getEvent() {
            Event event = super.getEvent();
            reached = place(event.getStartMark(), 1);
            return event;
          }
        };
    return new Composer(parser, new Resolver(), options);
  }

  private List<Located> documents(Composer composer) throws YamlException {
    List<Located> documents = new ArrayList<>();
    while (composer.checkNode()) {
      Located document = value(composer.getNode(), 1);
      if (!document.isNothing()) {
        documents.add(document);
      }
    }
    if (documents.isEmpty()) {
      throw new YamlException(Place.START, "the file is empty");
    }
    return documents;
  }

  private Located value(Node node, int depth) throws YamlException {
    Place place = place(node.getStartMark(), 1);
    if (visited.add(node)) {
      reached = place;
    } else if (++repeatedValues > REPEATED_VALUES_MAX) {
      throw new YamlException(
          reached, "aliases (*name) expand to more than " + REPEATED_VALUES_MAX + " values");
    }
    if (node instanceof ScalarNode scalar) {
      String text = scalar.getValue();
      return new Located.Scalar(
          kind(scalar),
          text,
          text.contains("\n") ? place : place(node.getStartMark(), text.length()));
    }
    if (depth > DEPTH_MAX) {
      throw new YamlException(place, "objects and lists are nested deeper than " + DEPTH_MAX);
    }
    if (node instanceof SequenceNode sequence) {
      List<Located> items = new ArrayList<>();
      for (Node item : sequence.getValue()) {
        items.add(value(item, depth + 1));
      }
      return new Located.Sequence(items, place);
    }
    return new Located.Mapping(fields((MappingNode) node, depth), place);
  }

  private Map<String, Located.Field> fields(MappingNode mapping, int depth) throws YamlException {
    Map<String, Located.Field> fields = new LinkedHashMap<>();
    for (NodeTuple field : mapping.getValue()) {
      Mark start = field.getKeyNode().getStartMark();
      if (!(field.getKeyNode() instanceof ScalarNode key)) {
        throw new YamlException(place(start, 1), "the name of a field must be a string");
      }
      String name = key.getValue();
      Place place = place(start, name.length());
      if (fields.put(name, new Located.Field(place, value(field.getValueNode(), depth + 1)))
          != null) {
        throw new YamlException(place, "the field \"" + name + "\" appears twice");
      }
    }
    Located.Field merge = fields.remove(MERGE);
    if (merge != null) {
      merge(merge, fields);
    }
    return fields;
  }

  /**
   * Adds the missing fields from {@code <<}. SnakeYAML's own merging reports errors after the
   * object, and never ends if an object merges itself.
   */
  private static void merge(Located.Field merge, Map<String, Located.Field> fields)
      throws YamlException {
    for (Located other :
        merge.value() instanceof Located.Sequence list ? list.items() : List.of(merge.value())) {
      if (!(other instanceof Located.Mapping mapping)) {
        throw new YamlException(merge.place(), MERGE + " needs an object, not " + other.kind());
      }
      mapping.fields().forEach(fields::putIfAbsent);
    }
  }

  /** Like Kubernetes, this does not read {@code 1:30} as an integer in base 60. */
  private static Located.ScalarKind kind(ScalarNode scalar) throws YamlException {
    Tag tag = scalar.getTag();
    String text = scalar.getValue();
    if (tag.equals(Tag.BINARY)) {
      throw new YamlException(place(scalar.getStartMark(), 1), "!!binary is not supported");
    } else if (tag.equals(Tag.INT) && Resolver.INT.matcher(text).matches() && !text.contains(":")) {
      return Located.ScalarKind.INTEGER;
    } else if (tag.equals(Tag.FLOAT)) {
      return Located.ScalarKind.NUMBER;
    } else if (tag.equals(Tag.BOOL) && Resolver.BOOL.matcher(text).matches()) {
      return Located.ScalarKind.TRUTH;
    }
    return tag.equals(Tag.NULL) ? Located.ScalarKind.NOTHING : Located.ScalarKind.TEXT;
  }

  private static Place place(Mark mark, int length) {
    return new Place(mark.getLine() + 1, mark.getColumn() + 1, Math.max(1, length));
  }

  private static String firstLine(String message) {
    return message.lines().findFirst().orElse("not readable");
  }
}
