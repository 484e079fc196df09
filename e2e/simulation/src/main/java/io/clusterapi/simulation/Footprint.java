package io.clusterapi.simulation;

import io.clusterapi.simulation.agent.Agent;
import io.clusterapi.simulation.wiring.Service;
import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Counts the objects that a service's beans reach. The heap's size would count all processes. */
final class Footprint {
  /** These lead to what all processes share. */
  private static final List<Class<?>> BORDER_TYPES =
      List.of(Class.class, ClassLoader.class, Thread.class, ThreadGroup.class, Reference.class);

  private static final List<String> BORDER_PACKAGES =
      List.of(
          "io.clusterapi.simulation.kernel",
          "io.clusterapi.simulation.kafka",
          "io.clusterapi.simulation.fault",
          "io.clusterapi.e2e",
          "io.netty.buffer",
          "io.netty.util.Recycler",
          "java.lang.invoke",
          "java.lang.reflect",
          "java.util.logging");

  private final Map<Class<?>, List<Field>> fields = new HashMap<>();
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Object> open = new ArrayDeque<>();

  private Footprint() {}

  static int count(Service service) {
    Footprint footprint = new Footprint();
    footprint.add(service);
    try {
      while (!footprint.open.isEmpty()) {
        footprint.follow(footprint.open.remove());
      }
    } catch (IllegalAccessException e) {
      throw new LinkageError("a field stayed closed", e);
    }
    return footprint.seen.size();
  }

  private void follow(Object object) throws IllegalAccessException {
    if (object instanceof Object[] array) {
      Stream.of(array).forEach(this::add);
    }
    for (Field field : fields.computeIfAbsent(object.getClass(), Footprint::references)) {
      add(field.get(object));
    }
  }

  private void add(Object object) {
    if (object != null && seen.add(object)) {
      open.add(object);
    }
  }

  private static List<Field> references(Class<?> type) {
    List<Field> references = new ArrayList<>();
    if (BORDER_TYPES.stream().anyMatch(border -> border.isAssignableFrom(type))
        || BORDER_PACKAGES.stream().anyMatch(type.getName()::startsWith)) {
      return references;
    }
    for (Class<?> part = type; part != null && !part.isArray(); part = part.getSuperclass()) {
      Agent.open(part.getModule(), part.getPackageName(), Footprint.class.getModule());
      for (Field field : part.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
          field.setAccessible(true);
          references.add(field);
        }
      }
    }
    return references;
  }
}
