package io.clusterapi.simulation.wiring;

import io.quarkus.arc.All;
import io.quarkus.runtime.Startup;
import io.smallrye.common.annotation.Identifier;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The part of CDI that the services use: constructors, producers and observers. Each bean is made
 * once, at its first use.
 */
final class Beans {
  private final List<Bean> beans = new ArrayList<>();
  private final List<Method> methods = new ArrayList<>();
  private final Function<Parameter, Optional<Object>> special;

  private static final class Bean {
    final Class<?> type;
    final String identifier;
    final Supplier<?> factory;
    Object value;
    boolean beingMade;

    Bean(Class<?> type, String identifier, Supplier<?> factory) {
      this.type = type;
      this.identifier = identifier;
      this.factory = factory;
    }

    Object get() {
      if (value == null) {
        if (beingMade) {
          return LaterBean.of(type, () -> value);
        }
        beingMade = true;
        value = factory.get();
      }
      return value;
    }
  }

  /**
   * @param special gives the values of parameters that are no beans, such as settings
   */
  Beans(List<Class<?>> classes, Function<Parameter, Optional<Object>> special) {
    this.special = special;
    for (Class<?> type : classes) {
      List<Method> own =
          Stream.of(type.getDeclaredMethods())
              .sorted(Comparator.comparing(Method::toString))
              .toList();
      List<Method> producers = own.stream().filter(has(Produces.class)).toList();
      if (!producers.isEmpty() || hasScope(type)) {
        methods.addAll(own);
        beans.add(new Bean(type, "", () -> call(constructor(type), null)));
      }
      for (Method producer : producers) {
        beans.add(
            new Bean(producer.getReturnType(), identifier(producer), () -> call(producer, null)));
      }
    }
  }

  /** Adds a bean of the platform. It takes the place of a service's own bean of that identifier. */
  void provide(Class<?> type, String identifier, Supplier<?> factory) {
    beans.removeIf(bean -> bean.type == type && bean.identifier.equals(identifier));
    beans.add(new Bean(type, identifier, factory));
  }

  <T> T get(Class<T> type) {
    return find(type, "").orElseThrow(() -> new IllegalStateException("no bean is a " + type));
  }

  <T> Optional<T> find(Class<T> type, String identifier) {
    List<Bean> found = matching(type, identifier);
    if (found.size() > 1) {
      throw new IllegalStateException("several beans are a " + type);
    }
    return found.stream().findFirst().map(bean -> type.cast(bean.get()));
  }

  <T> List<T> all(Class<T> type) {
    return matching(type, "").stream().map(bean -> type.cast(bean.get())).toList();
  }

  List<Method> methodsWith(Class<? extends Annotation> annotation) {
    return methods.stream().filter(has(annotation)).toList();
  }

  /** Calls the observers of an event whose priorities are in this range, the lowest first. */
  void fire(Class<?> type, Object event, int from, int to) {
    record Observer(Method method, int priority) {}
    List<Observer> observers = new ArrayList<>();
    for (Method method : methods) {
      for (Parameter parameter : method.getParameters()) {
        if (parameter.isAnnotationPresent(Observes.class) && parameter.getType() == type) {
          Priority priority = parameter.getAnnotation(Priority.class);
          observers.add(
              new Observer(
                  method, priority == null ? ObserverMethod.DEFAULT_PRIORITY : priority.value()));
        }
      }
    }
    observers.stream()
        .filter(observer -> observer.priority() >= from && observer.priority() <= to)
        .sorted(Comparator.comparingInt(Observer::priority))
        .forEach(observer -> call(observer.method(), event));
  }

  void fire(Class<?> type, Object event) {
    fire(type, event, Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  void makeEagerBeans() {
    beans.stream().filter(bean -> bean.type.isAnnotationPresent(Startup.class)).forEach(Bean::get);
  }

  private List<Bean> matching(Class<?> type, String identifier) {
    return beans.stream()
        .filter(bean -> type.isAssignableFrom(bean.type) && bean.identifier.equals(identifier))
        .toList();
  }

  private Object call(Executable executable, Object event) {
    Object[] arguments =
        Stream.of(executable.getParameters())
            .map(one -> one.isAnnotationPresent(Observes.class) ? event : resolve(one))
            .toArray();
    executable.setAccessible(true);
    try {
      return executable instanceof Method method
          ? method.invoke(get(method.getDeclaringClass()), arguments)
          : ((Constructor<?>) executable).newInstance(arguments);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(executable + " failed", e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot call " + executable, e);
    }
  }

  private Object resolve(Parameter parameter) {
    if (parameter.isAnnotationPresent(All.class)) {
      return all(elementType(parameter));
    }
    if (parameter.getType() == Instance.class) {
      return instance(elementType(parameter));
    }
    return special
        .apply(parameter)
        .or(() -> find(parameter.getType(), identifier(parameter)))
        .orElseThrow(() ->
            new IllegalStateException(
                "no bean fits " + parameter + " of " + parameter.getDeclaringExecutable()));
  }

  private Object instance(Class<?> type) {
    return Proxy.newProxyInstance(
        Beans.class.getClassLoader(),
        new Class<?>[] {Instance.class},
        (_, method, arguments) ->
            switch (method.getName()) {
              case "get" -> get(type);
              case "isResolvable" -> matching(type, "").size() == 1;
              case "isUnsatisfied" -> matching(type, "").isEmpty();
              case "stream" -> all(type).stream();
              default -> method.invoke(all(type), arguments);
            });
  }

  static Class<?> elementType(Parameter parameter) {
    return (Class<?>)
        ((ParameterizedType) parameter.getParameterizedType()).getActualTypeArguments()[0];
  }

  private static Constructor<?> constructor(Class<?> type) {
    List<Constructor<?>> all = List.of(type.getDeclaredConstructors());
    return all.stream()
        .filter(has(Inject.class))
        .findFirst()
        .or(() -> all.stream().filter(one -> one.getParameterCount() == 0).findFirst())
        .orElse(all.getFirst());
  }

  private static boolean hasScope(Class<?> type) {
    return Stream.of(ApplicationScoped.class, Singleton.class, Dependent.class)
        .anyMatch(type::isAnnotationPresent);
  }

  private static String identifier(AnnotatedElement element) {
    Identifier identifier = element.getAnnotation(Identifier.class);
    return identifier == null ? "" : identifier.value();
  }

  private static Predicate<AnnotatedElement> has(Class<? extends Annotation> annotation) {
    return element -> element.isAnnotationPresent(annotation);
  }
}
