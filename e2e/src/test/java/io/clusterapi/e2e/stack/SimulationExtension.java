package io.clusterapi.e2e.stack;

import io.clusterapi.local.Component;
import io.clusterapi.local.Options;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Runs the code of a test class inside its simulation. JUnit's own timeouts stay outside. */
final class SimulationExtension implements ParameterResolver, InvocationInterceptor {
  private static final Namespace RUNS = Namespace.create(SimulationExtension.class);

  /** The simulation of one class. JUnit closes it after the class. */
  private static final class ClassRun implements AutoCloseable {
    private final SimulatedRun run;
    private final Class<?> test;
    private Stack stack;

    ClassRun(Class<?> test) {
      this.test = test;
      run = new SimulatedRun(test.getSimpleName(), Settings.seed());
    }

    Stack stack() throws Throwable {
      if (stack == null) {
        stack =
            run.inside(() ->
                Stack.start(
                    run.folder(),
                    Component.infrastructures(),
                    Map.of(),
                    options -> withSettings(options, test)));
      }
      return stack;
    }

    @Override
    public void close() {
      run.close();
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Stack.class;
  }

  @Override
  public Stack resolveParameter(ParameterContext parameter, ExtensionContext context) {
    try {
      return runOf(context).stack();
    } catch (Throwable e) {
      throw new AssertionError("the simulated stack did not start", e);
    }
  }

  private static ClassRun runOf(ExtensionContext context) {
    ExtensionContext ofClass = context;
    while (ofClass.getParent().flatMap(ExtensionContext::getTestClass).isPresent()) {
      ofClass = ofClass.getParent().orElseThrow();
    }
    return ofClass
        .getStore(RUNS)
        .computeIfAbsent(ofClass.getRequiredTestClass(), ClassRun::new, ClassRun.class);
  }

  private static <T> T inside(Invocation<T> call, ExtensionContext context) throws Throwable {
    return runOf(context).run.inside(call::proceed);
  }

  @Override
  public <T> T interceptTestClassConstructor(
      Invocation<T> call,
      ReflectiveInvocationContext<Constructor<T>> target,
      ExtensionContext context)
      throws Throwable {
    return inside(call, context);
  }

  @Override
  public <T> T interceptTestFactoryMethod(
      Invocation<T> call, ReflectiveInvocationContext<Method> target, ExtensionContext context)
      throws Throwable {
    return inside(call, context);
  }

  @Override
  public void interceptDynamicTest(
      Invocation<Void> call, DynamicTestInvocationContext target, ExtensionContext context)
      throws Throwable {
    inside(call, context);
  }

  @Override
  public void interceptBeforeAllMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> target, ExtensionContext context)
      throws Throwable {
    inside(call, context);
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> target, ExtensionContext context)
      throws Throwable {
    inside(call, context);
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> target, ExtensionContext context)
      throws Throwable {
    inside(call, context);
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> target, ExtensionContext context)
      throws Throwable {
    inside(call, context);
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> target, ExtensionContext context)
      throws Throwable {
    inside(call, context);
  }

  @Override
  public void interceptAfterAllMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> target, ExtensionContext context)
      throws Throwable {
    inside(call, context);
  }

  private static Options withSettings(Options options, Class<?> test) {
    Map<String, String> settings = new HashMap<>(options.serviceSettings());
    Stream.ofNullable(test.getAnnotation(Simulated.class))
        .flatMap(simulated -> Stream.of(simulated.settings()))
        .map(setting -> setting.split("=", 2))
        .forEach(pair -> settings.put(pair[0], pair[1]));
    return options.withServiceSettings(settings);
  }
}
