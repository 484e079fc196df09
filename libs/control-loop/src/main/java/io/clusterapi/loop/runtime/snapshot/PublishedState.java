package io.clusterapi.loop.runtime.snapshot;

import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.persistence.ObjectShape;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;

/** Compares published states by their content, without time and reason. */
public final class PublishedState {
  private static final Set<String> INCIDENTAL = Set.of("acts", "resourceVersion");

  private PublishedState() {}

  public static boolean same(SpecificRecord one, SpecificRecord other) {
    return same(one, other, Map.of(), Objects::equals);
  }

  /** Equal except for some fields. */
  static boolean sameBut(
      SpecificRecord one,
      SpecificRecord other,
      Map<Class<? extends SpecificRecord>, Set<String>> fields) {
    return same(one, other, fields, Objects::equals);
  }

  /** Equal except for what {@link ObjectShape#sameButForWording} leaves out of conditions. */
  public static boolean sameButForWording(SpecificRecord one, SpecificRecord other) {
    return sameButForWording(one, other, Map.of());
  }

  static boolean sameButForWording(
      SpecificRecord one,
      SpecificRecord other,
      Map<Class<? extends SpecificRecord>, Set<String>> but) {
    return same(one, other, but, (left, right) -> Objects.equals(truths(left), truths(right)));
  }

  private static Object truths(Object value) {
    if (value instanceof List<?> list && !list.isEmpty() && list.getFirst() instanceof Condition) {
      return list.stream()
          .map(Condition.class::cast)
          .filter(condition -> ObjectShape.ACTED_UPON.contains(condition.getType()))
          .map(PublishedState::truth)
          .toList();
    }
    return value;
  }

  private static List<Object> truth(Condition condition) {
    return List.of(
        condition.getType(),
        condition.getStatus() == ConditionStatus.TRUE,
        condition.getObservedGeneration());
  }

  private static boolean same(
      SpecificRecord one,
      SpecificRecord other,
      Map<Class<? extends SpecificRecord>, Set<String>> but,
      BiPredicate<Object, Object> equal) {
    if (!one.getSchema().equals(other.getSchema())) {
      return false;
    }
    Set<String> skipped = but.getOrDefault(one.getClass(), Set.of());
    for (Schema.Field field : one.getSchema().getFields()) {
      if (INCIDENTAL.contains(field.name()) || skipped.contains(field.name())) {
        continue;
      }
      Object left = one.get(field.pos());
      Object right = other.get(field.pos());
      if (left instanceof Meta before && right instanceof Meta after) {
        if (!same(before, after, but, Objects::equals)) {
          return false;
        }
      } else if (!equal.test(left, right)) {
        return false;
      }
    }
    return true;
  }
}
