package io.clusterapi.http;

import io.clusterapi.certificates.NativeCryptography;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;
import sun.misc.Signal;

/** Starts the gateway or a service. It is in this module because all of them have it. */
@QuarkusMain
public final class ServiceMain {
  private ServiceMain() {}

  public static void main(String... arguments) {
    // Java's own handler does the same with the code 143, which Kubernetes shows as an error.
    Signal.handle(new Signal("TERM"), _ -> System.exit(0));
    NativeCryptography.prefer();
    Quarkus.run(arguments);
  }
}
