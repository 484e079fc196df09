package io.clusterapi.simulation.replacement;

import io.clusterapi.simulation.kernel.Replaces;
import io.clusterapi.simulation.wiring.Entities;
import io.quarkus.hibernate.reactive.panache.runtime.JpaOperations;
import org.hibernate.reactive.mutiny.Mutiny;

/** The static methods that Quarkus adds to each entity, and Panache's way to its sessions. */
public final class Panache {
  private static final String ENTITIES = "io.clusterapi.*.";

  private Panache() {}

  @Replaces(
      "io.quarkus.hibernate.reactive.panache.common.runtime.SessionOperations.createSessionFactory")
  public static Mutiny.SessionFactory sessionFactory(String unit) {
    return Entities.sessionFactory();
  }

  @Replaces(value = ENTITIES + "findById", withCaller = true)
  public static Object findById(Object id, String entity) throws ClassNotFoundException {
    return JpaOperations.INSTANCE.findById(load(entity), id);
  }

  @Replaces(value = ENTITIES + "find", withCaller = true)
  public static Object find(String query, Object[] values, String entity)
      throws ClassNotFoundException {
    return JpaOperations.INSTANCE.find(load(entity), query, values);
  }

  @Replaces(value = ENTITIES + "list", withCaller = true)
  public static Object list(String query, Object[] values, String entity)
      throws ClassNotFoundException {
    return JpaOperations.INSTANCE.list(load(entity), query, values);
  }

  private static Class<?> load(String entity) throws ClassNotFoundException {
    return Class.forName(entity.replace('/', '.'));
  }
}
