package io.clusterapi.model.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Converts YAML documents to JSON trees. It builds them from the parser's events and counts as it
 * goes, since the parser's own node graph takes a hundred times the memory of a text. It never
 * creates Java objects, so no tag can make it construct a class, and every error has a position.
 */
final class YamlReading {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final Resolver RESOLVER = new Resolver();

  private final Limits limits;
  private final Strictness strictness;
  private final Parser parser;
  private final Map<String, Anchor> anchors = new HashMap<>();
  private final Deque<String> keys = new ArrayDeque<>();
  private int documentIndex;
  private long nodes;
  private long aliasNodes;
  private long aliasCharacters;

  /** A scalar, or a collection whose value is null until it ends. */
  private static final class Anchor {
    private ScalarNode scalar;
    private JsonNode collection;
  }

  private YamlReading(String text, Limits limits, Strictness strictness) {
    this.limits = limits;
    this.strictness = strictness;
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(limits.maxBytes());
    options.setProcessComments(false);
    this.parser = new ParserImpl(new TabSkippingScanner(text, options));
  }

  static List<Document> read(String text, Limits limits, Strictness strictness) {
    return new YamlReading(text, limits, strictness).documents(text);
  }

  private List<Document> documents(String text) {
    List<Document> documents = new ArrayList<>();
    try {
      parser.getEvent();
      while (parser.getEvent().is(Event.ID.DocumentStart)) {
        Event root = parser.getEvent();
        JsonNode tree = tree(root, 1);
        parser.getEvent();
        anchors.clear();
        if (!tree.isNull()) {
          documents.add(new Document(documentIndex, line(root), column(root), tree));
        }
        documentIndex++;
      }
      return documents;
    } catch (MarkedYAMLException e) {
      throw notYaml(e, text);
    } catch (YAMLException e) {
      throw limit(0, 0, e.getMessage());
    }
  }

  private JsonNode tree(Event event, int depth) {
    if (event instanceof AliasEvent alias) {
      Anchor anchor = find(alias);
      JsonNode value = anchor.scalar == null ? anchor.collection : value(anchor.scalar, alias);
      TreeSize size = TreeSize.of(value);
      countRepeated(alias, size);
      count(alias, size.values(), depth + size.depth() - 1);
      return value.deepCopy();
    }
    count(event, 1, depth);
    if (event instanceof ScalarEvent scalar) {
      return value(scalar(scalar), scalar);
    }
    CollectionStartEvent start = (CollectionStartEvent) event;
    if (start.getTag() != null) {
      tag(start.getTag(), start);
    }
    Anchor anchor = register(start);
    anchor.collection = start.is(Event.ID.SequenceStart) ? array(depth) : object(depth);
    return anchor.collection;
  }

  private ArrayNode array(int depth) {
    ArrayNode array = JSON.arrayNode();
    for (Event next = parser.getEvent(); !next.is(Event.ID.SequenceEnd); next = parser.getEvent()) {
      array.add(tree(next, depth + 1));
    }
    return array;
  }

  private ObjectNode object(int depth) {
    ObjectNode object = JSON.objectNode();
    List<JsonNode> merged = new ArrayList<>();
    for (Event next = parser.getEvent(); !next.is(Event.ID.MappingEnd); next = parser.getEvent()) {
      ScalarNode name = keyScalar(next);
      if (Tag.MERGE.equals(name.getTag())) {
        merged.addAll(mergeSources(parser.getEvent(), depth));
        continue;
      }
      String key = key(name, next);
      if (object.has(key) && strictness == Strictness.STRICT) {
        throw invalid(
            next,
            "the key \"" + key + "\" appears twice in the same object: keep one of the two",
            "a key appears twice in the same object: keep one of the two");
      }
      keys.addLast(key);
      object.set(key, tree(parser.getEvent(), depth + 1));
      keys.removeLast();
    }
    merged.forEach(source -> source.forEachEntry(object::putIfAbsent));
    return object;
  }

  /**
   * {@code <<: *base} or {@code <<: [*a, *b]}: explicit keys win, then the earlier of the merged
   * objects.
   */
  private List<JsonNode> mergeSources(Event event, int depth) {
    JsonNode value = tree(event, depth + 1);
    List<JsonNode> sources = value.isArray() ? value.valueStream().toList() : List.of(value);
    if (!sources.stream().allMatch(JsonNode::isObject)) {
      throw invalid(event, "the value of the merge key << must be an object or a list of objects");
    }
    return sources;
  }

  private ScalarNode keyScalar(Event event) {
    if (event instanceof ScalarEvent scalar) {
      return scalar(scalar);
    }
    ScalarNode repeated = event instanceof AliasEvent alias ? find(alias).scalar : null;
    if (repeated == null) {
      throw invalid(
          event,
          "a key must be text, not a list or an object: check for a template variable that was not"
              + " substituted");
    }
    countRepeated(event, new TreeSize(0, repeated.getValue().length(), 0));
    return repeated;
  }

  private String key(ScalarNode scalar, Event event) {
    JsonNode value = value(scalar, event);
    if (value.isNull()) {
      throw invalid(
          event,
          "a key is empty or null: add the missing key, or write \"null\" in quotes if you mean that text");
    }
    return value.asText();
  }

  private ScalarNode scalar(ScalarEvent event) {
    Tag tag =
        event.getTag() == null || event.getTag().equals("!")
            ? RESOLVER.resolve(
                NodeId.scalar, event.getValue(), event.getImplicit().canOmitTagInPlainScalar())
            : tag(event.getTag(), event);
    ScalarNode scalar = new ScalarNode(tag, event.getValue(), null, null, event.getScalarStyle());
    register(event).scalar = scalar;
    return scalar;
  }

  private Tag tag(String written, Event event) {
    if (written.equals(written.trim())) {
      Tag tag = new Tag(written);
      if (!tag.isCustomGlobal()) {
        return tag;
      }
    }
    throw invalid(
        event,
        "this is not valid YAML: this tag is not supported: remove it",
        "this is not valid YAML: remove the unsupported tag");
  }

  private JsonNode value(ScalarNode scalar, Event event) {
    return YamlScalars.value(
        scalar,
        strictness,
        problem -> invalid(event, problem, "this value cannot be read: quote it if it is text"));
  }

  private Anchor register(NodeEvent event) {
    Anchor anchor = new Anchor();
    if (event.getAnchor() != null) {
      anchors.put(event.getAnchor(), anchor);
    }
    return anchor;
  }

  private Anchor find(AliasEvent alias) {
    Anchor anchor = anchors.get(alias.getAnchor());
    if (anchor == null) {
      String hint = "check the indentation and the quotes around values with ':' or '{'";
      throw invalid(
          alias,
          "this is not valid YAML: found undefined alias " + alias.getAnchor() + ": " + hint,
          "this is not valid YAML: " + hint);
    }
    if (anchor.scalar == null && anchor.collection == null) {
      throw invalid(
          alias, "an anchor contains an alias to itself: replace the alias with its value");
    }
    return anchor;
  }

  private void count(Event event, long values, int depth) {
    if (depth > limits.maxDepth()) {
      throw limit(line(event), column(event), limits.describeDepth());
    }
    nodes += values;
    if (nodes > limits.maxNodes()) {
      throw limit(line(event), column(event), limits.describeValues(keys));
    }
  }

  private void countRepeated(Event alias, TreeSize size) {
    aliasNodes += size.values();
    aliasCharacters += size.characters();
    if (aliasNodes > limits.maxAliasNodes()) {
      throw limit(
          line(alias),
          column(alias),
          "the YAML aliases expand to more than "
              + limits.maxAliasNodes()
              + " values: replace the aliases with their values");
    }
    if (aliasCharacters > limits.maxCharacters()) {
      throw limit(
          line(alias),
          column(alias),
          "the YAML aliases expand to more than "
              + limits.maxCharacters()
              + " characters: use fewer aliases");
    }
  }

  private ManifestInvalid invalid(Event event, String problem) {
    return invalid(event, problem, problem);
  }

  private ManifestInvalid invalid(Event event, String problem, String publicProblem) {
    return new ManifestInvalid(
        documentIndex + 1, line(event), column(event), problem, publicProblem);
  }

  private ManifestTooLarge limit(int line, int column, String problem) {
    return new ManifestTooLarge(
        documentIndex + 1, line, column, "the document exceeds a limit: " + problem);
  }

  private ManifestInvalid notYaml(MarkedYAMLException e, String text) {
    Mark mark = e.getProblemMark();
    int line = mark == null ? 0 : mark.getLine() + 1;
    int column = mark == null ? 0 : mark.getColumn() + 1;
    String problem = e.getProblem() == null ? "it cannot be parsed" : e.getProblem();
    Optional<NoBreakSpace> space = NoBreakSpace.findNear(text, line);
    if (space.isPresent()) {
      return new ManifestInvalid(
          documentIndex + 1,
          space.get().line(),
          space.get().column(),
          "this is not valid YAML: found a no-break space (U+00A0), which is common in text copied"
              + " from web pages: replace it with a plain space");
    }
    String context = e.getContext() == null ? "" : e.getContext() + ": ";
    String hint = "check the indentation and the quotes around values with ':' or '{'";
    if (problem.contains("character '`'")) {
      hint = "remove the lines with ```, which are Markdown code fences";
    } else if (problem.contains("TAB")) {
      hint = "indent with spaces, YAML does not allow tabs";
    }
    return new ManifestInvalid(
        documentIndex + 1,
        line,
        column,
        "this is not valid YAML: " + context + problem + ": " + hint,
        "this is not valid YAML: " + context + hint);
  }

  private static int line(Event event) {
    return event.getStartMark().getLine() + 1;
  }

  private static int column(Event event) {
    return event.getStartMark().getColumn() + 1;
  }
}
