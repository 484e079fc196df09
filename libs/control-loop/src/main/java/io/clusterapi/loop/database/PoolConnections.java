package io.clusterapi.loop.database;

import io.clusterapi.postgres.DatabaseSettings;
import io.clusterapi.postgres.SqlStates;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.nio.NioChannelOption;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.impl.SocketConnectionBase;
import io.vertx.sqlclient.impl.SqlConnectionInternal;
import io.vertx.sqlclient.impl.command.CommandBase;
import io.vertx.sqlclient.impl.command.CommandResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.jboss.logging.Logger;

/**
 * Gives every call on the pool's connections a deadline. A server whose host is lost closes no
 * connection, and the driver would wait for it without end.
 *
 * <p>The driver has no such setting: its idle timeout also closes connections at rest, and its TCP
 * settings need a native transport. So a handler in each connection's pipeline counts the calls.
 */
final class PoolConnections {
  private static final Logger LOG = Logger.getLogger(PoolConnections.class);

  private final Duration timeout;
  private final Set<Deadline> open = ConcurrentHashMap.newKeySet();

  PoolConnections(Duration timeout) {
    this.timeout = timeout;
  }

  /** Watches a new connection until it is closed. */
  void watch(SqlConnection connection) {
    ChannelHandlerContext driver =
        ((SocketConnectionBase) ((SqlConnectionInternal) connection).unwrap())
            .socket()
            .channelHandlerContext();
    Channel channel = driver.channel();
    sendKeepalives(channel);
    Deadline deadline = new Deadline(channel);
    channel.pipeline().addBefore(driver.name(), "deadline", deadline);
    open.add(deadline);
    channel.closeFuture().addListener(_ -> open.remove(deadline));
  }

  /** Closes the connections at rest. After a failover, each of them would cost a call its time. */
  void closeIdle() {
    open.forEach(Deadline::closeIfIdle);
  }

  /** The system's default is a first keepalive after two hours. */
  private static void sendKeepalives(Channel channel) {
    var config = channel.config();
    config.setOption(
        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), DatabaseSettings.KEEPALIVE_AFTER);
    config.setOption(
        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL),
        DatabaseSettings.KEEPALIVE_EVERY);
    config.setOption(
        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), DatabaseSettings.KEEPALIVES);
  }

  /** Closes its connection when calls wait and the server is silent. Runs on the event loop. */
  private final class Deadline extends ChannelDuplexHandler {
    private final Channel channel;
    private int waiting;
    private long silentSince;
    private boolean checkPlanned;

    Deadline(Channel channel) {
      this.channel = channel;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      if (message instanceof CommandBase<?> && waiting++ == 0) {
        silentSince = System.nanoTime();
        planCheck(timeout.toNanos());
      }
      context.write(message, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      boolean readOnly = false;
      if (message instanceof CommandResponse<?> response) {
        waiting = Math.max(0, waiting - 1);
        readOnly =
            response.toAsyncResult().cause() instanceof PgException refusal
                && SqlStates.READ_ONLY.equals(refusal.getSqlState());
      }
      context.fireChannelRead(message);
      if (readOnly) {
        cutOff();
        closeIdle();
      }
    }

    /** Each part of a long answer shows that the server is there. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      silentSince = System.nanoTime();
      context.fireChannelReadComplete();
    }

    void closeIfIdle() {
      channel
          .eventLoop()
          .execute(() -> {
            if (waiting == 0) {
              cutOff();
            }
          });
    }

    /** Closes the socket itself. The driver's own way waits for the server to close its side. */
    private void cutOff() {
      ChannelHandlerContext first = channel.pipeline().firstContext();
      if (first != null) {
        first.close();
      }
    }

    private void planCheck(long nanos) {
      if (!checkPlanned) {
        checkPlanned = true;
        channel.eventLoop().schedule(this::check, nanos, TimeUnit.NANOSECONDS);
      }
    }

    private void check() {
      checkPlanned = false;
      if (waiting == 0 || !channel.isOpen()) {
        return;
      }
      long left = silentSince + timeout.toNanos() - System.nanoTime();
      if (left > 0) {
        planCheck(left);
        return;
      }
      LOG.warnf(
          "the database did not answer a call within %d ms (capi.postgres.call-timeout); its connection is closed",
          timeout.toMillis());
      cutOff();
      closeIdle();
    }
  }
}
