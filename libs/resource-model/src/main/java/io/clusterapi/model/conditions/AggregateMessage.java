package io.clusterapi.model.conditions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The message of an {@link Aggregate}: {@code * Machines m1, m2, m3, ... (4 more): message}. */
final class AggregateMessage {
  private static final int MESSAGES = 3;

  private AggregateMessage() {}

  static String of(List<Aggregate.Reported> all, Priority top) {
    // Informational messages are shown only if there are no others.
    List<Aggregate.Reported> shown =
        all.stream()
            .filter(reported ->
                top == Priority.INFO
                    ? !reported.message().isEmpty()
                    : reported.priority() != Priority.INFO)
            .toList();
    Map<String, Map<String, Group>> byKind = new TreeMap<>();
    Map<String, Group> byMessage = new LinkedHashMap<>();
    for (Aggregate.Reported reported : shown) {
      // Rank and control-plane mark are those of the message over all kinds; the names belong to
      // the message within its kind.
      byMessage.computeIfAbsent(reported.message(), Group::new).add(reported);
      byKind
          .computeIfAbsent(reported.source().kind(), _ -> new LinkedHashMap<>())
          .computeIfAbsent(reported.message(), Group::new)
          .add(reported);
    }
    List<String> lines = new ArrayList<>();
    int left = MESSAGES;
    for (Map.Entry<String, Map<String, Group>> kind : byKind.entrySet()) {
      List<Group> groups = new ArrayList<>(kind.getValue().values());
      groups.sort(
          Comparator.comparing((Group group) -> !byMessage.get(group.message).controlPlane)
              .thenComparing(group -> byMessage.get(group.message).priority)
              .thenComparing(group -> -group.count)
              .thenComparing(group -> group.firstName));
      Map<Priority, Integer> others = new EnumMap<>(Priority.class);
      for (Group group : groups) {
        if (left == 0) {
          others.merge(byMessage.get(group.message).priority, group.count, Integer::sum);
        } else {
          lines.add(group.line(kind.getKey()));
          left--;
        }
      }
      others.forEach((priority, count) -> lines.add(rest(kind.getKey(), priority, count)));
    }
    return String.join("\n", lines);
  }

  private static String rest(String kind, Priority priority, int count) {
    String what =
        switch (priority) {
          case ISSUE -> "with other issues";
          case UNKNOWN -> "with status unknown";
          case INFO -> "with additional info";
        };
    return "And " + count + " " + (count == 1 ? kind : plural(kind)) + " " + what;
  }

  private static String plural(String kind) {
    if (kind.endsWith("y")) {
      return kind.substring(0, kind.length() - 1) + "ies";
    }
    return kind.endsWith("s") || kind.endsWith("x") ? kind + "es" : kind + "s";
  }

  /** The objects that report the same message. */
  private static final class Group {
    private final String message;
    private final List<Source> sources = new ArrayList<>();
    private Priority priority = Priority.INFO;
    private boolean controlPlane;
    private int count;
    private String firstName;

    private Group(String message) {
      this.message = message;
    }

    private void add(Aggregate.Reported reported) {
      sources.add(reported.source());
      count += reported.source().count();
      if (firstName == null || reported.source().name().compareTo(firstName) < 0) {
        firstName = reported.source().name();
      }
      controlPlane |= reported.source().controlPlaneMachine();
      if (reported.priority().compareTo(priority) < 0) {
        priority = reported.priority();
      }
    }

    private Stream<String> names(boolean ofControlPlane) {
      return sources.stream()
          .filter(source -> source.controlPlaneMachine() == ofControlPlane)
          .flatMap(source -> source.firstNames().stream())
          .sorted();
    }

    private String line(String kind) {
      List<String> names = Stream.concat(names(true), names(false)).limit(Source.NAMES).toList();
      String listed = String.join(", ", names);
      if (count > names.size()) {
        listed += ", ... (" + (count - names.size()) + " more)";
      }
      return "* "
          + (count == 1 ? kind : plural(kind))
          + " "
          + listed
          + ":"
          + Bullets.nested(message);
    }
  }
}
