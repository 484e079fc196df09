package io.clusterapi.simulation.wiring;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.description.modifier.Visibility;
import net.bytebuddy.dynamic.loading.ClassLoadingStrategy;
import net.bytebuddy.dynamic.scaffold.subclass.ConstructorStrategy;
import net.bytebuddy.implementation.InvocationHandlerAdapter;
import net.bytebuddy.matcher.ElementMatchers;
import sun.reflect.ReflectionFactory;

/**
 * Stands for a bean that is still being made. Like Quarkus' proxy, it lets two beans need each
 * other.
 */
final class LaterBean {
  private static final String TARGET = "target$";
  private static final Map<Class<?>, Class<?>> SUBCLASSES = new HashMap<>();

  private LaterBean() {}

  static Object of(Class<?> type, Supplier<Object> bean) {
    InvocationHandler forward =
        (_, method, arguments) -> {
          try {
            method.setAccessible(true);
            return method.invoke(bean.get(), arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    try {
      if (!SUBCLASSES.containsKey(type)) {
        SUBCLASSES.put(type, subclass(type));
      }
      Class<?> subclass = SUBCLASSES.get(type);
      Object proxy =
          ReflectionFactory.getReflectionFactory()
              .newConstructorForSerialization(subclass, Object.class.getConstructor())
              .newInstance();
      subclass.getField(TARGET).set(proxy, forward);
      return proxy;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot make a proxy of " + type, e);
    }
  }

  private static Class<?> subclass(Class<?> type) throws IllegalAccessException {
    return new ByteBuddy()
        .subclass(type, ConstructorStrategy.Default.NO_CONSTRUCTORS)
        .defineField(TARGET, InvocationHandler.class, Visibility.PUBLIC)
        .method(ElementMatchers.not(ElementMatchers.isDeclaredBy(Object.class)))
        .intercept(InvocationHandlerAdapter.toField(TARGET))
        .make()
        .load(
            type.getClassLoader(),
            ClassLoadingStrategy.UsingLookup.of(
                MethodHandles.privateLookupIn(type, MethodHandles.lookup())))
        .getLoaded();
  }
}
