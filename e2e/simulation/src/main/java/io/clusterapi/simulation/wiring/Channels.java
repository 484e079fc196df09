package io.clusterapi.simulation.wiring;

import io.clusterapi.loop.messaging.ConsumerRewinds;
import io.clusterapi.loop.messaging.RecordSampler;
import io.clusterapi.simulation.fault.Faults;
import io.clusterapi.simulation.kafka.IncomingChannel;
import io.clusterapi.simulation.kafka.Log;
import io.clusterapi.simulation.kafka.OutgoingChannel;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.ChannelRegistry;
import io.smallrye.reactive.messaging.MutinyEmitter;
import io.smallrye.reactive.messaging.PausableChannel;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;

/** Connects the channels of a service to the log, as {@code mp.messaging.*} describes them. */
public final class Channels {
  private final Log log;
  private final Faults faults;
  private final Config config;
  private final Map<String, IncomingChannel> paused = new HashMap<>();

  /** The channels whose topics the service's definition names: those that feed its planners. */
  private final List<IncomingChannel.Settings> planned = new ArrayList<>();

  Channels(Log log, Faults faults, Config config) {
    this.log = log;
    this.faults = faults;
    this.config = config;
  }

  /** The emitter of a parameter that asks for one. */
  Optional<Object> resolve(Parameter parameter) {
    return Optional.ofNullable(parameter.getAnnotation(Channel.class))
        .map(Channel::value)
        .map(this::emitter);
  }

  private MutinyEmitter<?> emitter(String name) {
    String topic = config.getValue("mp.messaging.outgoing." + name + ".topic", String.class);
    OutgoingChannel channel = new OutgoingChannel(log, faults, name, topic);
    return Partial.implement(
        MutinyEmitter.class, "sendMessage", arguments -> channel.send((Message<?>) arguments[0]));
  }

  void connect(Beans beans, Vertx vertx) {
    for (Method method : beans.methodsWith(Incoming.class)) {
      String name = method.getAnnotation(Incoming.class).value();
      if (setting(name, "enabled").orElse("true").equals("true")) {
        method.setAccessible(true);
        IncomingChannel channel =
            new IncomingChannel(
                log,
                faults,
                settings(name, beans),
                ((VertxInternal) vertx).createEventLoopContext(),
                beans.get(method.getDeclaringClass()),
                method);
        if (setting(name, "initially-paused").isPresent()) {
          paused.put(name, channel);
          channel.onReconnect(beans.get(RecordSampler.class)::suspectLoss);
          beans
              .get(ConsumerRewinds.class)
              .register(toStart -> Uni.createFrom().item(() -> channel.rewind(toStart)));
        } else {
          channel.resume();
        }
      }
    }
  }

  private IncomingChannel.Settings settings(String name, Beans beans) {
    Map<?, ?> defined = beans.find(Map.class, name).orElse(Map.of());
    IncomingChannel.Settings settings =
        new IncomingChannel.Settings(
            name,
            setting(name, "group.id").orElse((String) defined.get("group.id")),
            List.of(setting(name, "topic").orElse((String) defined.get("topics")).split(",")),
            setting(name, "batch").isPresent()
                ? Integer.parseInt(setting(name, "max.poll.records").orElseThrow())
                : 1);
    if (!defined.isEmpty()) {
      planned.add(settings);
    }
    return settings;
  }

  /** A registry that only resumes paused channels. */
  ChannelRegistry registry() {
    return Partial.implement(
        ChannelRegistry.class,
        "getPausable",
        arguments -> paused.containsKey(arguments[0]) ? pausable((String) arguments[0]) : null);
  }

  private PausableChannel pausable(String name) {
    return Partial.implement(
        PausableChannel.class,
        "resume",
        _ -> {
          paused.remove(name).resume();
          return null;
        });
  }

  /** Whether records of these namespaces wait for the planners; empty while the broker is down. */
  public Optional<Boolean> haveRecords(Set<String> namespaces, boolean fromStart) {
    if (!log.isUp()) {
      return Optional.empty();
    }
    return Optional.of(
        planned.stream()
            .flatMap(channel -> log.unread(channel.group(), channel.topics(), fromStart).stream())
            .anyMatch(record ->
                record.key() != null && namespaces.contains(record.key().split("/", 2)[0])));
  }

  /** Whether no record before these offsets waits for the planners. */
  public boolean haveReached(Map<TopicPartition, Long> ends) {
    return log.isUp()
        && planned.stream()
            .flatMap(channel -> log.unread(channel.group(), channel.topics(), false).stream())
            .noneMatch(record ->
                record.offset() < ends.get(new TopicPartition(record.topic(), record.partition())));
  }

  public Log log() {
    return log;
  }

  private Optional<String> setting(String channel, String key) {
    return config.getOptionalValue("mp.messaging.incoming." + channel + "." + key, String.class);
  }
}
