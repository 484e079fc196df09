package io.clusterapi.e2e.stack;

import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Starts the stack before the first test that asks for it; it stops when the JVM's tests end. */
public class StackExtension implements ParameterResolver, AfterTestExecutionCallback {
  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Stack.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return stack(context);
  }

  protected Stack start() {
    return Stack.start(Path.of("target", "stack-" + ProcessHandle.current().pid()));
  }

  protected final Stack stack(ExtensionContext context) {
    return store(context)
        .computeIfAbsent(
            Stack.class,
            _ -> {
              System.out.printf("end-to-end suite: -Dcapi.e2e.seed=%d%n", Settings.seed());
              return start();
            },
            Stack.class);
  }

  // With several JVMs, each class is a run of its own; only the session spans them.
  private Store store(ExtensionContext context) {
    return context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.create(getClass()));
  }

  @Override
  public void afterTestExecution(ExtensionContext context) {
    if (context.getExecutionException().isEmpty()) {
      return;
    }
    Stack stack = store(context).get(Stack.class, Stack.class);
    if (stack != null) {
      System.out.printf(
          "%s failed: %s%nRun again with -Dcapi.e2e.seed=%d%n",
          context.getDisplayName(),
          context.getExecutionException().get().getMessage(),
          Settings.seed());
      stack.printLogs(System.out);
      stack.restartWhatEnded();
    }
  }
}
