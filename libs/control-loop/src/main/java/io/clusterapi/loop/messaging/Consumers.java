package io.clusterapi.loop.messaging;

import io.clusterapi.loop.leadership.Announcements;
import io.clusterapi.loop.leadership.Locks;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.persistence.Commits;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.smallrye.reactive.messaging.ChannelRegistry;
import io.smallrye.reactive.messaging.PausableChannel;
import jakarta.inject.Singleton;

/**
 * How records reach a replica. A sole owner reads the incoming channels. Active replicas divide the
 * topics in a consumer group, and hear of each other's commits.
 */
@Singleton
public class Consumers {
  private final ChannelRegistry channels;
  private final Channels names;
  private final TopicSetup topics;
  private final Ownership ownership;
  private final ReplicaConsumer group;
  private final Announcements announcements;
  private final CredentialNotices notices;

  Consumers(
      ChannelRegistry channels,
      Channels names,
      TopicSetup topics,
      Ownership ownership,
      ReplicaConsumer group,
      Announcements announcements,
      CredentialNotices notices,
      MeterRegistry metrics) {
    this.channels = channels;
    this.names = names;
    this.topics = topics;
    this.ownership = ownership;
    this.group = group;
    this.notices = notices;
    this.announcements = announcements;
    if (ownership.isDivided()) {
      Gauge.builder("capi.partitions", ownership::countOpen)
          .description("Number of Kafka partitions whose clusters this active replica reconciles")
          .register(metrics);
    }
  }

  /** Called once, when this replica has read its state. */
  public void start(Commits commits, Locks locks) {
    if (ownership.isDivided()) {
      announcements.listen(commits::follow, locks::wake, notices::announced);
      group.start();
    }
  }

  /**
   * Lets the leader's channels join their consumer groups. They do not by themselves: a standby
   * would take records from the leader.
   */
  public void lead() {
    topics.placesFree().thenRun(() -> names.ofLeader().forEach(this::resume));
  }

  /** Blocks. */
  public void stop() {
    announcements.stop();
    group.stop();
  }

  private void resume(String name) {
    PausableChannel channel = channels.getPausable(name);
    // A service may take no commands, and only one service keeps the history.
    if (channel != null) {
      channel.resume();
    }
  }
}
