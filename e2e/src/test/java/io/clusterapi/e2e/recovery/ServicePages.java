package io.clusterapi.e2e.recovery;

import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import java.io.IOException;

/** Reads a service's health and metrics. A service that does not answer has an empty page. */
final class ServicePages {
  private ServicePages() {}

  static String health(Stack stack, Component service) {
    return read(stack, service, "health/well");
  }

  static String metrics(Stack stack, Component service) {
    return read(stack, service, "metrics");
  }

  private static String read(Stack stack, Component service, String page) {
    try {
      return stack
          .http()
          .get("http://127.0.0.1:%d/q/%s".formatted(stack.local().port(service), page))
          .text();
    } catch (IOException _) {
      return "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
