package io.clusterapi.e2e.compatibility;

import java.util.ArrayList;
import java.util.List;

/** Translates a path in the {@link PublicSurface} into the names that the manual uses. */
final class InterfaceNames {
  private InterfaceNames() {}

  static List<String> of(String area, List<String> path) {
    return switch (area) {
      case "commands" -> List.of(String.join(" ", path));
      case "settings", "topics", "metrics" -> List.of(path.getLast());
      case "names" -> List.of(path.getLast().split(" for "));
      case "fields" -> List.of(field(path));
      case "routes" -> List.of(route(path));
      case "permissions" -> path;
      default -> throw new IllegalArgumentException("Add the area " + area + " to InterfaceNames");
    };
  }

  /** The names of something that the object at a path newly requires. */
  static List<String> ofRequired(String area, List<String> path, String item) {
    return switch (area) {
      case "routes" -> of(area, path);
      case "fields" -> of(area, append(path, "." + item));
      case "permissions" -> permission(path, item);
      default -> of(area, append(path, item));
    };
  }

  /** Such as {@code Cluster.spec.paused}. */
  private static String field(List<String> path) {
    return path.getFirst().replaceFirst(".*\\.", "")
        + String.join("", path.subList(1, path.size()));
  }

  /** Such as {@code GET /api}, or only the path if all methods are affected. */
  private static String route(List<String> path) {
    if (path.size() == 1) {
      return path.getFirst();
    }
    String operation = path.getLast();
    int method = operation.lastIndexOf(' ') + 1;
    return (operation.substring(method) + " " + path.getFirst() + operation.substring(0, method))
        .strip();
  }

  /** A feature requires an action. A policy requires "FEATURE for SIGN with SCOPE". */
  private static List<String> permission(List<String> path, String item) {
    String first = item.split(" ", 2)[0];
    if (path.size() > 1) {
      return List.of(first);
    }
    String sign = item.replaceAll("^\\S+ for | with .*", "");
    return sign.equals("any manifest") ? append(path, first) : append(append(path, first), sign);
  }

  static List<String> append(List<String> path, String key) {
    List<String> longer = new ArrayList<>(path);
    longer.add(key);
    return List.copyOf(longer);
  }
}
