package io.clusterapi.loop.messaging;

import io.smallrye.reactive.messaging.ChannelRegistry;
import io.smallrye.reactive.messaging.PausableChannel;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Lets the incoming channels join their consumer groups. They do not by themselves: a process that
 * waits for its turn would take partitions from the one that leads.
 */
@ApplicationScoped
public class Consumers {
  private final ChannelRegistry channels;
  private final Channels names;

  Consumers(ChannelRegistry channels, Channels names) {
    this.names = names;
    this.channels = channels;
  }

  public void start() {
    for (String name : names.ofLeader()) {
      PausableChannel channel = channels.getPausable(name);
      // A service may take no commands, and only one service keeps the history.
      if (channel != null) {
        channel.resume();
      }
    }
  }
}
