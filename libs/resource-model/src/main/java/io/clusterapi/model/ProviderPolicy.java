package io.clusterapi.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.core.InlineTemplate;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rights that a provider needs in its cloud, by feature. They come from the resource {@code
 * policies/NAME.txt}, which has three kinds of lines:
 *
 * <ul>
 *   <li>{@code [FEATURE] SIGN...} begins a feature. Objects use it when one shows a sign: a kind,
 *       which includes its template, a field anywhere in the spec, or {@code FIELD=VALUE}. A
 *       feature without signs is always in use. {@code [FEATURE?]} is not in the default policy,
 *       for example because it lets the provider grant rights. The sign {@code !OTHER} shows when
 *       that feature is not in use. After a leading {@code &OTHER}, the signs count only with that
 *       feature.
 *   <li>{@code ACTION [RESOURCE [CONDITION]] [# REASON]} is a right of that feature. A right that
 *       the code does not call by name has a reason.
 *   <li>{@code > TEXT} is a note for the users of that feature.
 * </ul>
 */
public final class ProviderPolicy {
  /**
   * @param resource {@code *} for all
   * @param condition empty for none
   * @param reason why the cloud asks for it; empty for a call of the provider
   */
  public record Right(String action, String resource, String condition, String reason) {}

  /** Writes rights in the form that the cloud's own tools take. */
  public interface Format {
    /**
     * @param objects the user's objects; may be empty
     */
    String write(List<Right> rights, List<? extends JsonNode> objects);
  }

  private record Feature(
      boolean grantsRights, List<String> signs, List<Right> rights, List<String> notes) {}

  private final Map<String, Feature> features = new LinkedHashMap<>();
  private final Format format;

  public ProviderPolicy(String table, Format format) {
    this.format = format;
    Feature feature = null;
    for (String line : table.lines().map(String::strip).toList()) {
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String[] commented = line.split("\\s+# ", 2);
      List<String> words = List.of(commented[0].split("\\s+"));
      if (words.get(0).matches("\\[[a-z0-9-]+\\??]")) {
        feature =
            new Feature(
                words.get(0).contains("?"),
                words.subList(1, words.size()),
                new ArrayList<>(),
                new ArrayList<>());
        if (features.put(words.get(0).replaceAll("[\\[\\]?]", ""), feature) != null) {
          throw new IllegalArgumentException("The policy lists a feature twice: " + line);
        }
      } else if (feature != null && line.startsWith("> ")) {
        feature.notes().add(line.substring(2));
      } else if (feature != null && words.size() <= 3) {
        feature
            .rights()
            .add(
                new Right(
                    words.get(0),
                    words.size() > 1 ? words.get(1) : "*",
                    words.size() > 2 ? words.get(2) : "",
                    commented.length > 1 ? commented[1] : ""));
      } else {
        throw new IllegalArgumentException(
            "This line of the provider's policy file is not a valid permission entry: " + line);
      }
    }
  }

  /** Reads the provider's table. */
  public static ProviderPolicy of(ProviderDescriptor provider, Format format) {
    return read(provider, provider.name(), format);
  }

  /** Reads the table {@code NAME-addons.txt}, whose features are charts. */
  public static ProviderPolicy ofAddons(ProviderDescriptor provider, Format format) {
    return read(provider, provider.name() + "-addons", format);
  }

  private static ProviderPolicy read(ProviderDescriptor provider, String file, Format format) {
    String name = "/policies/" + file + ".txt";
    try (InputStream table = provider.getClass().getResourceAsStream(name)) {
      return new ProviderPolicy(new String(table.readAllBytes(), StandardCharsets.UTF_8), format);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + name, e);
    }
  }

  /** The names of all features, in the order of the table. */
  public List<String> features() {
    return List.copyOf(features.keySet());
  }

  /** The signs by which objects turn a feature on, as the table has them. */
  public List<String> signs(String feature) {
    return features.get(feature).signs();
  }

  /** All features except those that users must ask for. */
  public List<String> defaultFeatures() {
    return features().stream().filter(name -> !features.get(name).grantsRights()).toList();
  }

  /** The features that these objects use, with those that are always in use. */
  public List<String> featuresOf(List<? extends JsonNode> objects) {
    return features().stream().filter(name -> isUsed(name, objects)).toList();
  }

  private boolean isUsed(String feature, List<? extends JsonNode> objects) {
    List<String> signs = features.get(feature).signs();
    if (!signs.isEmpty() && signs.getFirst().startsWith("&")) {
      if (!isUsed(signs.getFirst().substring(1), objects)) {
        return false;
      }
      signs = signs.subList(1, signs.size());
    }
    return signs.isEmpty()
        || signs.stream()
            .anyMatch(sign ->
                sign.startsWith("!")
                    ? !isUsed(sign.substring(1), objects)
                    : objects.stream().anyMatch(object -> shows(object, sign)));
  }

  private static boolean shows(JsonNode object, String sign) {
    String kind = object.path("kind").asText();
    if (Character.isUpperCase(sign.charAt(0))) {
      List<String> kinds = InlineTemplate.kindsIn(object);
      return kinds.contains(sign) || kinds.contains(sign + "Template");
    }
    List<String> pair = List.of(sign.split("=", 2));
    if (kind.equals("ClusterClass")) {
      JsonNode patches = object.at("/spec/patches");
      if (pair.size() == 1) {
        return patches.toString().contains(sign);
      }
      // A patch may copy a whole object from a variable.
      return object.at("/spec/variables").findValues("properties").stream()
              .anyMatch(properties -> properties.has(pair.get(0)))
          || patches.findParents("path").stream()
              .anyMatch(patch -> maySet(patch, pair.get(0), pair.get(1)));
    }
    return object.path("spec").findValues(pair.get(0)).stream()
        .anyMatch(value -> pair.size() == 1 ? isSet(value) : value.asText().equals(pair.get(1)));
  }

  /** A variable or a template may give the field any value. */
  private static boolean maySet(JsonNode patch, String field, String value) {
    boolean atField = patch.path("path").asText().endsWith("/" + field);
    if (patch.has("value")) {
      return (atField && patch.get("value").asText().equals(value))
          || patch.get("value").findValuesAsText(field).contains(value);
    }
    return atField
        || Pattern.compile("(?<![\\w.])" + Pattern.quote(field) + "\\b")
            .matcher(patch.at("/valueFrom/template").asText())
            .find();
  }

  /** An empty object counts: {@code ipv6: {}} turns a feature on. */
  private static boolean isSet(JsonNode value) {
    return value.isObject()
        || (value.isArray() ? !value.isEmpty() : !value.asText("").matches("|false"));
  }

  public List<Right> rights(List<String> chosen) {
    return chosen.stream().flatMap(name -> features.get(name).rights().stream()).toList();
  }

  /** What users of these features must know or change. */
  public List<String> notes(List<String> chosen) {
    return chosen.stream().flatMap(name -> features.get(name).notes().stream()).distinct().toList();
  }

  /** The policy for these features, in the cloud's own form. */
  public String write(List<String> chosen, List<? extends JsonNode> objects) {
    return format.write(rights(chosen), objects);
  }

  /** One policy for these features and for further rights. */
  public String write(List<String> chosen, List<Right> further, List<? extends JsonNode> objects) {
    return format.write(Stream.concat(rights(chosen).stream(), further.stream()).toList(), objects);
  }

  /** JSON with each list item on a line of its own, so that people can read and compare it. */
  public static String print(JsonNode document) {
    DefaultIndenter lines = new DefaultIndenter("  ", "\n");
    Separators colons =
        Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER);
    try {
      return Mapper.json()
          .writer(
              new DefaultPrettyPrinter(colons).withArrayIndenter(lines).withObjectIndenter(lines))
          .writeValueAsString(document);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The actions of these rights, each once, in alphabetical order. */
  public static Set<String> actions(List<Right> rights) {
    return rights.stream().map(Right::action).collect(Collectors.toCollection(TreeSet::new));
  }
}
