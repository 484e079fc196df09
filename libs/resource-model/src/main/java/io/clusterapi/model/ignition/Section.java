package io.clusterapi.model.ignition;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * One object of a Container Linux Config. It reads fields by type, and reports a wrong or unknown
 * field with its line. A wrong field counts as absent, so one pass finds all problems.
 */
final class Section {
  private static final int LONGEST_SHOWN_KEY = 40;

  private final Node node;
  private final String path;
  private final Consumer<Finding> findings;
  private final Map<String, NodeTuple> fields = new LinkedHashMap<>();
  private final Set<String> read = new HashSet<>();

  private Section(Node node, String path, Consumer<Finding> findings) {
    this.node = node;
    this.path = path;
    this.findings = findings;
  }

  /** Hands the object to the reader, then warns of each field that the reader did not ask for. */
  static void read(Node node, String path, Consumer<Finding> findings, Consumer<Section> reader) {
    Section section = new Section(node, path, findings);
    if (!(node instanceof MappingNode mapping)) {
      section.refuse("", "must be an object: check the indentation");
      return;
    }
    section.collect(mapping);
    reader.accept(section);
    for (String key : section.fields.keySet()) {
      if (!section.read.contains(key)) {
        section.warn(key, "is unknown and has no effect: check its spelling and indentation");
      }
    }
  }

  /** Explicit keys win over those of a merge key. */
  private void collect(MappingNode mapping) {
    List<Node> merged = new ArrayList<>();
    for (NodeTuple field : mapping.getValue()) {
      if (Tag.MERGE.equals(field.getKeyNode().getTag())) {
        Node value = field.getValueNode();
        merged.addAll(value instanceof SequenceNode list ? list.getValue() : List.of(value));
      } else if (field.getKeyNode() instanceof ScalarNode key) {
        fields.putIfAbsent(key.getValue(), field);
      }
    }
    merged.forEach(other -> collect((MappingNode) other));
  }

  boolean has(String key) {
    return value(key).isPresent();
  }

  private Optional<Node> value(String key) {
    read.add(key);
    return Optional.ofNullable(fields.get(key))
        .map(NodeTuple::getValueNode)
        .filter(value -> !Tag.NULL.equals(value.getTag()));
  }

  /** Any scalar counts as text, as it is written. */
  Optional<String> text(String key) {
    Optional<Node> value = value(key);
    if (value.isPresent() && !(value.get() instanceof ScalarNode)) {
      refuse(key, "must be a single value, not a list or an object");
      return Optional.empty();
    }
    return value.map(scalar -> ((ScalarNode) scalar).getValue());
  }

  Optional<String> text(String key, Predicate<String> valid, String rule) {
    Optional<String> text = text(key);
    if (text.isPresent() && !valid.test(text.get())) {
      refuse(key, rule);
      return Optional.empty();
    }
    return text;
  }

  String required(String key, Predicate<String> valid, String rule) {
    if (!has(key)) {
      refuse(key, "is missing: add it");
    }
    return text(key, valid, rule).orElse("");
  }

  String requiredPath(String key) {
    return required(key, text -> text.startsWith("/"), "must be an absolute path");
  }

  String requiredName(String key) {
    return required(key, text -> !text.isEmpty(), "must not be empty");
  }

  /** The bytes of a text, or of a value with the tag {@code !!binary}. */
  Optional<byte[]> bytes(String key) {
    return text(key)
        .map(text ->
            Tag.BINARY.equals(fields.get(key).getValueNode().getTag())
                ? Base64.getMimeDecoder().decode(text)
                : text.getBytes(StandardCharsets.UTF_8));
  }

  Optional<Boolean> flag(String key) {
    return text(key, text -> text.matches("(?i)true|yes|on|false|no|off"), "must be true or false")
        .map(text -> text.toLowerCase(Locale.ROOT).matches("true|yes|on"));
  }

  /** A leading zero means octal. */
  Optional<Integer> number(String key) {
    return text(
            key,
            text -> text.matches("0o?[0-7]{1,9}|0x\\p{XDigit}{1,7}|0|[1-9][0-9]{0,8}"),
            "must be a whole number that is not negative")
        .map(text -> Integer.decode(text.replace("o", "")));
  }

  List<String> texts(String key) {
    List<String> texts = new ArrayList<>();
    for (Node item : items(key)) {
      if (item instanceof ScalarNode scalar) {
        texts.add(scalar.getValue());
      } else {
        refuse(key, "must be a list of single values, without nested lists or objects");
      }
    }
    return texts;
  }

  private List<Node> items(String key) {
    Optional<Node> value = value(key);
    if (value.isPresent() && !(value.get() instanceof SequenceNode)) {
      refuse(key, "must be a list: begin each item with a dash");
      return List.of();
    }
    return value.map(list -> ((SequenceNode) list).getValue()).orElse(List.of());
  }

  void within(String key, Consumer<Section> reader) {
    value(key).ifPresent(value -> read(value, pathOf(key), findings, reader));
  }

  /** Appends an object to the target's list for each item, and lets the reader fill it. */
  void copyEach(String key, ObjectNode target, BiConsumer<Section, ObjectNode> reader) {
    List<Node> items = items(key);
    for (int i = 0; i < items.size(); i++) {
      ObjectNode copy = target.withArrayProperty(camelCase(key)).addObject();
      read(items.get(i), pathOf(key) + "[" + i + "]", findings, item -> reader.accept(item, copy));
    }
  }

  void copyTexts(ObjectNode target, String... keys) {
    for (String key : keys) {
      text(key).ifPresent(text -> target.put(camelCase(key), text));
    }
  }

  void copyFlags(ObjectNode target, String... keys) {
    for (String key : keys) {
      flag(key).ifPresent(flag -> target.put(camelCase(key), flag));
    }
  }

  void copyNumbers(ObjectNode target, String... keys) {
    for (String key : keys) {
      number(key).ifPresent(number -> target.put(camelCase(key), number));
    }
  }

  void copyLists(ObjectNode target, String... keys) {
    for (String key : keys) {
      List<String> texts = texts(key);
      if (!texts.isEmpty()) {
        ArrayNode list = target.putArray(camelCase(key));
        texts.forEach(list::add);
      }
    }
  }

  private static String camelCase(String key) {
    StringBuilder name = new StringBuilder();
    for (String word : key.split("_", -1)) {
      name.append(
          name.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
    }
    return name.toString();
  }

  void refuseIfSet(String key, String problem) {
    if (has(key)) {
      refuse(key, problem);
    }
  }

  /**
   * @param key empty for the object itself
   */
  void refuse(String key, String problem) {
    findings.accept(new Finding(true, placed(key, problem)));
  }

  void warn(String key, String problem) {
    findings.accept(new Finding(false, placed(key, problem)));
  }

  private String placed(String key, String problem) {
    Node at = fields.containsKey(key) ? fields.get(key).getKeyNode() : node;
    String field = key.isEmpty() ? path : pathOf(key);
    return "line %d: %s %s"
        .formatted(at.getStartMark().getLine() + 1, field.isEmpty() ? "the text" : field, problem);
  }

  private String pathOf(String key) {
    String shown =
        key.length() > LONGEST_SHOWN_KEY ? key.substring(0, LONGEST_SHOWN_KEY) + "..." : key;
    return path.isEmpty() ? shown : path + "." + shown;
  }
}
