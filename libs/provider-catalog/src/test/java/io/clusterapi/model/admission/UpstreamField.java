package io.clusterapi.model.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A field of one of upstream's objects, with the type and mark that the file explains. */
record UpstreamField(String name, char type, String mark) {
  private static final String FILE = "/io/clusterapi/model/schema/upstream-empty-values.txt";

  boolean isRequired() {
    return mark.equals("!");
  }

  boolean refusesEmpty() {
    return mark.equals("-");
  }

  boolean isPointer() {
    return mark.equals("*");
  }

  /** Null for numbers and flags. */
  JsonNode emptyValue() {
    return switch (type) {
      case 's' -> JsonNodeFactory.instance.textNode("");
      case 'a' -> JsonNodeFactory.instance.arrayNode();
      case 'm', 'o' -> JsonNodeFactory.instance.objectNode();
      default -> null;
    };
  }

  /** By kind and version, such as {@code Machine v1beta1}, and by the path of their object. */
  static Map<String, Map<String, List<UpstreamField>>> readAll() {
    Map<String, Map<String, List<UpstreamField>>> all = new LinkedHashMap<>();
    Map<String, List<UpstreamField>> objects = new LinkedHashMap<>();
    for (String line : text().lines().filter(one -> !one.matches("(#.*)?")).toList()) {
      String[] words = line.split(" ");
      if (line.startsWith("[")) {
        objects = new LinkedHashMap<>();
        all.put(line.substring(1, line.length() - 1), objects);
      } else if (words[1].equals("=")) {
        for (var same : List.copyOf(all.get(words[2] + " " + words[3]).entrySet())) {
          if ((same.getKey() + ".").startsWith(words[4] + ".")) {
            objects.put(words[0] + same.getKey().substring(words[4].length()), same.getValue());
          }
        }
      } else {
        List<UpstreamField> fields = new ArrayList<>();
        for (int i = 1; i < words.length; i++) {
          String[] halves = words[i].split(":", -1);
          fields.add(new UpstreamField(halves[0], halves[1].charAt(0), halves[1].substring(1)));
        }
        objects.put(words[0], fields);
      }
    }
    return all;
  }

  private static String text() {
    try (InputStream in = UpstreamField.class.getResourceAsStream(FILE)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
