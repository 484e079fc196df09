package io.clusterapi.controlplane.operation.cluster;

import io.clusterapi.controlplane.pki.KeyAlgorithm;
import io.clusterapi.controlplane.pki.KeyPool;
import io.clusterapi.controlplane.pki.KeySource;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.security.KeyPair;
import java.security.SecureRandom;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Fresh key pairs and randomness for this process. The pool fills while the service starts. If it
 * filled at the first request, it would compete with that cluster for the CPU.
 */
@ApplicationScoped
@Startup
public class Keys implements KeySource {
  /**
   * How many operations of one type generate keys at a time: half of the processors. An RSA key
   * takes 60 ms of CPU. With all processors busy for 500 new clusters, the planners would starve.
   */
  public static final int MADE_AT_ONCE =
      Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

  private final SecureRandom random = new SecureRandom();
  private final KeyPool pool;

  /**
   * @param size {@code capi.pki.key-pool-size}: RSA-2048 key pairs made ahead of time
   */
  public Keys(
      @ConfigProperty(name = "capi.pki.key-pool-size", defaultValue = "" + KeyPool.DEFAULT_SIZE)
          int size,
      MeterRegistry metrics) {
    this.pool = new KeyPool(size, random);
    Gauge.builder("capi.pki.keys.ready", pool::available)
        .description("Number of pre-generated RSA key pairs that are ready for use")
        .register(metrics);
  }

  @Override
  public KeyPair next(KeyAlgorithm algorithm) {
    return pool.next(algorithm);
  }

  public SecureRandom random() {
    return random;
  }

  @PreDestroy
  void close() {
    pool.close();
  }
}
