package io.clusterapi.gateway.messaging;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.reactive.messaging.IncomingInterceptor;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.reactive.messaging.Message;

/** Counts the submissions that the connector puts on the intake's topic of dead letters. */
@Singleton
@Identifier("manifests")
class DeadSubmissions implements IncomingInterceptor {
  private final Counter counter;

  DeadSubmissions(MeterRegistry metrics) {
    counter =
        Counter.builder("capi.dlq.records")
            .description(
                "Records copied to the dead-letter topic because they could not be read or applied")
            .register(metrics);
  }

  @Override
  public void onMessageAck(Message<?> message) {}

  @Override
  public void onMessageNack(Message<?> message, Throwable failure) {
    counter.increment();
  }
}
