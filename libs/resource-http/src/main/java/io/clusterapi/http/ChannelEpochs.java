package io.clusterapi.http;

import io.clusterapi.schemas.kafka.LeaderEpochs;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.reactive.messaging.kafka.KafkaClientService;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;

/** Applies {@link LeaderEpochs} to the clients of all channels, once they are connected. */
@Singleton
class ChannelEpochs {
  void start(@Observes StartupEvent event, Instance<KafkaClientService> kafka) {
    kafka.stream().forEach(ChannelEpochs::apply);
  }

  private static void apply(KafkaClientService clients) {
    clients.getConsumerChannels().stream()
        .flatMap(channel -> clients.getConsumers(channel).stream())
        .forEach(consumer -> LeaderEpochs.forgetLostPartitions(consumer.unwrap()));
    clients.getProducerChannels().stream()
        .map(clients::getProducer)
        .forEach(producer -> LeaderEpochs.forgetLostPartitions(producer.unwrap()));
  }
}
