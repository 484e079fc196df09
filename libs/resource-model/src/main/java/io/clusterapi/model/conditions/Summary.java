package io.clusterapi.model.conditions;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Merges several conditions of one object into one of positive polarity. For example, a Machine's
 * Ready combines BootstrapConfigReady, InfrastructureReady, NodeHealthy and the negative Deleting.
 *
 * <p>False if any reports an issue, else Unknown if any is unknown, else True. The message has one
 * line {@code * Type: message} for each condition with a problem, in the order of the types.
 * Without problems it has the lines of all conditions with a message. A missing condition counts as
 * unknown. The reason is one of the target type's ({@link Reasons}).
 */
public final class Summary {
  private final List<String> types;
  private final Set<String> ignoredIfMissing;
  private final Map<String, Condition> overrides;
  private final Function<Condition, Priority> priority;
  private final UnaryOperator<List<String>> lines;

  private Summary(
      List<String> types,
      Set<String> ignoredIfMissing,
      Map<String, Condition> overrides,
      Function<Condition, Priority> priority,
      UnaryOperator<List<String>> lines) {
    this.types = types;
    this.ignoredIfMissing = ignoredIfMissing;
    this.overrides = overrides;
    this.priority = priority;
    this.lines = lines;
  }

  /**
   * A summary of these types. They have positive polarity unless {@link #negative} names them, and
   * their order is that of the message.
   */
  public static Summary of(String... types) {
    return of(List.of(types));
  }

  public static Summary of(List<String> types) {
    if (types.isEmpty()) {
      throw new IllegalArgumentException("a summary needs at least one condition type");
    }
    return new Summary(
        List.copyOf(types),
        Set.of(),
        Map.of(),
        Priority.byPolarity(Set.of()),
        UnaryOperator.identity());
  }

  /** Types of negative polarity. */
  public Summary negative(String... negativeTypes) {
    return priority(Priority.byPolarity(Set.of(negativeTypes)));
  }

  /**
   * Replaces the rule that decides which conditions are issues, for kinds where it depends on the
   * reason.
   */
  public Summary priority(Function<Condition, Priority> decide) {
    return new Summary(types, ignoredIfMissing, overrides, decide, lines);
  }

  /** Types whose absence does not make the summary Unknown. */
  public Summary ignoreIfMissing(String... optionalTypes) {
    return new Summary(types, Set.of(optionalTypes), overrides, priority, lines);
  }

  /** Replaces the object's conditions of these types, for example to shorten a message. */
  public Summary override(Condition... replacements) {
    Map<String, Condition> map = new LinkedHashMap<>(overrides);
    for (Condition replacement : replacements) {
      map.put(replacement.getType(), replacement);
    }
    return new Summary(types, ignoredIfMissing, Map.copyOf(map), priority, lines);
  }

  /** Changes the lines of the message before they are joined. */
  public Summary lines(UnaryOperator<List<String>> transform) {
    return new Summary(types, ignoredIfMissing, overrides, priority, transform);
  }

  /**
   * The condition of the given type, for {@link Conditions#set}.
   *
   * @throws IllegalArgumentException if the target is among the summarised types, or no condition
   *     is left
   */
  public Condition condition(String targetType, List<Condition> conditions) {
    if (types.contains(targetType)) {
      throw new IllegalArgumentException(
          "the condition " + targetType + " cannot summarize itself");
    }
    List<Condition> inScope = new ArrayList<>();
    for (String type : types) {
      Condition condition =
          Conditions.get(conditions, type)
              .map(own -> overrides.getOrDefault(type, own))
              .orElseGet(() ->
                  ignoredIfMissing.contains(type)
                      ? null
                      : Conditions.notYetReported(type, "Condition not yet reported"));
      if (condition != null) {
        inScope.add(condition);
      }
    }
    if (inScope.isEmpty()) {
      throw new IllegalArgumentException(
          "cannot summarize the conditions "
              + types
              + ": all of them are optional, and none is present");
    }
    Priority top = inScope.stream().map(priority).min(Comparator.naturalOrder()).orElseThrow();
    String status =
        switch (top) {
          case ISSUE -> Conditions.FALSE;
          case UNKNOWN -> Conditions.UNKNOWN;
          case INFO -> Conditions.TRUE;
        };
    return Conditions.of(
        targetType, status, Reasons.positive(targetType).of(top), message(inScope, top));
  }

  private String message(List<Condition> conditions, Priority top) {
    List<String> messages = new ArrayList<>();
    for (Condition condition : conditions) {
      String message = condition.getMessage() == null ? "" : condition.getMessage();
      if (priority.apply(condition) == Priority.INFO
          && (top != Priority.INFO || message.isEmpty())) {
        continue;
      }
      String text = message.isEmpty() ? " " + condition.getReason() : Bullets.nested(message);
      messages.add("* " + condition.getType() + ":" + text);
    }
    return String.join("\n", lines.apply(messages));
  }
}
