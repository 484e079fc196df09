package io.clusterapi.simulation.wiring;

import java.lang.reflect.Proxy;
import java.util.function.Function;

/** Implements a large interface of which the services use one method, or none. */
final class Partial {
  private Partial() {}

  static <T> T implement(Class<T> type, String only, Function<Object[], Object> body) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              if (!method.getName().equals(only)) {
                throw new IllegalStateException("the simulation lacks " + method);
              }
              return body.apply(arguments);
            }));
  }

  static <T> T unused(Class<T> type) {
    return implement(type, "", _ -> null);
  }
}
