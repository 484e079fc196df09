package io.clusterapi.workload.etcd;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.workload.PatientSettings.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.workload.WorkloadApi;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.node.Component;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.DefaultSpdySynReplyFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyVersion;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An API server that refuses WebSockets, and has one Pod, which echoes. */
class SpdyTunnelTest {
  private final Vertx vertx = Vertx.vertx();
  private final List<String> streams = new CopyOnWriteArrayList<>();
  private final int port =
      vertx
          .createHttpServer()
          .requestHandler(this::answer)
          .listen(0, "127.0.0.1")
          .toCompletionStage()
          .toCompletableFuture()
          .join()
          .actualPort();
  private final ApiConnection connection =
      ApiConnection.create(
          "ns/c1",
          WorkloadApi.kubeconfig("http://127.0.0.1:" + port),
          vertx,
          Runnable::run,
          PATIENT);
  private final PodTunnels tunnels = new PodTunnels(connection, Component.ETCD, 2379);

  @AfterEach
  void stop() {
    connection.close();
    vertx.close();
  }

  @Test
  void aRefusedWebSocketIsFollowedBySpdy() {
    assertThat(tunnels.use("cp1", SpdyTunnelTest::echo)).isEqualTo("etcd-cp1 says 42");
    assertThat(streams).containsExactly("error 2379", "data 2379");
  }

  @Test
  void theFirstFailureCountsIfBothAreRefused() {
    assertThatThrownBy(() -> tunnels.use("cp2", SpdyTunnelTest::echo))
        .hasMessage("localhost is silent");
  }

  private static String echo(EtcdTunnels.Tunnel tunnel) {
    try (tunnel;
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), tunnel.localPort())) {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      socket.getOutputStream().write(42);
      int answer = socket.getInputStream().read();
      if (answer < 0) {
        throw new IOException("closed");
      }
      return tunnel.serverName() + " says " + answer;
    } catch (IOException _) {
      throw new WorkloadException(
          WorkloadException.Problem.UNREACHABLE, tunnel.serverName() + " is silent");
    }
  }

  private void answer(HttpServerRequest request) {
    if ("SPDY/3.1".equals(request.getHeader("Upgrade"))
        && "Bearer t".equals(request.getHeader("Authorization"))
        && request.path().endsWith("/pods/etcd-cp1/portforward")) {
      request.toNetSocket().onSuccess(this::serve);
    } else {
      request.response().setStatusCode(500).end("unable to upgrade");
    }
  }

  private void serve(NetSocket socket) {
    EmbeddedChannel codec = new EmbeddedChannel(new SpdyFrameCodec(SpdyVersion.SPDY_3_1));
    socket.handler(bytes -> {
      codec.writeInbound(Unpooled.wrappedBuffer(bytes.getBytes()));
      for (Object frame = codec.readInbound(); frame != null; frame = codec.readInbound()) {
        if (frame instanceof SpdySynStreamFrame open) {
          streams.add(open.headers().get("streamtype") + " " + open.headers().get("port"));
          codec.writeOutbound(new DefaultSpdySynReplyFrame(open.streamId()));
        } else {
          codec.writeOutbound(frame);
        }
      }
      for (ByteBuf out = codec.readOutbound(); out != null; out = codec.readOutbound()) {
        socket.write(Buffer.buffer(ByteBufUtil.getBytes(out)));
        out.release();
      }
    });
  }
}
