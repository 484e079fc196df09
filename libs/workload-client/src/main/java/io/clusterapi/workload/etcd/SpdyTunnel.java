package io.clusterapi.workload.etcd;

import io.clusterapi.workload.api.ApiConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdySynReplyFrame;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyVersion;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.Map;
import java.util.Optional;

/**
 * A port-forward by Kubernetes' older protocol, SPDY. Upstream's in-memory API server knows no
 * other.
 */
final class SpdyTunnel implements EtcdTunnels.Tunnel {
  private static final Map<String, String> UPGRADE =
      Map.of(
          "Connection", "Upgrade",
          "Upgrade", "SPDY/3.1",
          "X-Stream-Protocol-Version", "portforward.k8s.io");
  private static final int ERROR_STREAM = 1;
  private static final int DATA_STREAM = 3;

  private final String pod;
  private final int port;
  private final NetServer listener;
  private volatile Throwable failure;

  SpdyTunnel(ApiConnection connection, String pod, int port) {
    this.pod = pod;
    this.port = port;
    this.listener = connection.vertx().createNetServer();
    listener.connectHandler(local -> {
      local.pause();
      connection
          .upgrade("/api/v1/namespaces/kube-system/pods/" + pod + "/portforward", UPGRADE)
          .onSuccess(remote -> new Relay(local, remote).start())
          .onFailure(refusal -> {
            failure = refusal;
            local.close();
          });
    });
    connection.call(
        "port-forward to pod kube-system/" + pod,
        () -> listener.listen(0, "127.0.0.1").toCompletionStage().toCompletableFuture().join());
  }

  @Override
  public int localPort() {
    return listener.actualPort();
  }

  /** That server chooses the certificate of an etcd member by the name of its Pod. */
  @Override
  public String serverName() {
    return pod;
  }

  @Override
  public Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  @Override
  public void close() {
    listener.close();
  }

  /** Carries one local connection as the data stream of one SPDY connection. */
  private final class Relay {
    private final NetSocket local;
    private final NetSocket remote;
    private final EmbeddedChannel codec =
        new EmbeddedChannel(new SpdyFrameCodec(SpdyVersion.SPDY_3_1));

    Relay(NetSocket local, NetSocket remote) {
      this.local = local;
      this.remote = remote;
    }

    void start() {
      local.handler(bytes ->
          send(new DefaultSpdyDataFrame(DATA_STREAM, Unpooled.wrappedBuffer(bytes.getBytes()))));
      local.closeHandler(_ -> remote.close());
      local.drainHandler(_ -> remote.resume());
      local.exceptionHandler(_ -> remote.close());
      remote.handler(this::receive);
      remote.closeHandler(_ -> finish());
      remote.exceptionHandler(broken -> failure = broken);
      send(openStream(ERROR_STREAM, "error"));
      send(openStream(DATA_STREAM, "data"));
    }

    private SpdySynStreamFrame openStream(int id, String type) {
      SpdySynStreamFrame frame = new DefaultSpdySynStreamFrame(id, 0, (byte) 0);
      frame.headers().set("streamtype", type).setInt("port", port).set("requestid", "0");
      return frame;
    }

    private synchronized void send(SpdyFrame frame) {
      if (!codec.isOpen()) {
        return;
      }
      codec.writeOutbound(frame);
      for (ByteBuf bytes = codec.readOutbound(); bytes != null; bytes = codec.readOutbound()) {
        remote.write(Buffer.buffer(ByteBufUtil.getBytes(bytes)));
        bytes.release();
      }
    }

    private synchronized void receive(Buffer bytes) {
      try {
        codec.writeInbound(Unpooled.wrappedBuffer(bytes.getBytes()));
        for (Object frame = codec.readInbound(); frame != null; frame = codec.readInbound()) {
          deliver(frame);
          ReferenceCountUtil.release(frame);
        }
      } catch (Exception notSpdy) {
        // Netty also throws checked exceptions here.
        failure = notSpdy;
        remote.close();
      }
    }

    private void deliver(Object frame) {
      if (frame instanceof SpdySynReplyFrame reply && reply.streamId() == DATA_STREAM) {
        // The server drops data that comes before its reply.
        local.resume();
      } else if (frame instanceof SpdyDataFrame data && data.streamId() == DATA_STREAM) {
        local.write(Buffer.buffer(ByteBufUtil.getBytes(data.content())));
        if (data.isLast()) {
          local.close();
        } else if (local.writeQueueFull()) {
          remote.pause();
        }
      }
    }

    private synchronized void finish() {
      local.close();
      codec.finishAndReleaseAll();
    }
  }
}
