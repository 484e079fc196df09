package io.clusterapi.workload.etcd;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.clusterapi.workload.api.WorkloadSettings;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A connection to one etcd member, through its tunnel.
 *
 * <p>It uses etcd's gRPC stubs, without retries or load balancing. Running etcdctl in the Pod would
 * need the program in the image, and more rights than a port-forward.
 */
final class EtcdSession implements AutoCloseable {
  /** The most bytes that etcd may send ahead. It allows 40 MB/s at a round trip of 25 ms. */
  private static final int WINDOW = 2 << 20;

  /** A compaction or a defragmentation answers only when it has gone through the database. */
  private static final Duration REWRITE_TIMEOUT = Duration.ofMinutes(5);

  private final String nodeName;
  private final EtcdTunnels.Tunnel tunnel;
  private final ManagedChannel channel;
  private final Duration callTimeout;
  private StatusResponse status;

  private EtcdSession(
      String nodeName, EtcdTunnels.Tunnel tunnel, ManagedChannel channel, Duration callTimeout) {
    this.nodeName = nodeName;
    this.tunnel = tunnel;
    this.channel = channel;
    this.callTimeout = callTimeout;
  }

  /**
   * @throws WorkloadException when the member does not answer within the dial timeout
   */
  static EtcdSession open(
      String nodeName,
      EtcdTunnels tunnels,
      EtcdIdentity identity,
      ExecutorService executor,
      WorkloadSettings settings) {
    var tls = EtcdTls.context(identity);
    return tunnels.use(nodeName, tunnel -> connect(nodeName, tunnel, tls, executor, settings));
  }

  private static EtcdSession connect(
      String nodeName,
      EtcdTunnels.Tunnel tunnel,
      SslContext tls,
      ExecutorService executor,
      WorkloadSettings settings) {
    ManagedChannel channel = null;
    EtcdSession session = null;
    try {
      channel =
          NettyChannelBuilder.forAddress("127.0.0.1", tunnel.localPort())
              .overrideAuthority(tunnel.serverName())
              .sslContext(EtcdTls.naming(tls, tunnel.serverName()))
              .executor(executor)
              .flowControlWindow(WINDOW)
              .build();
      session = new EtcdSession(nodeName, tunnel, channel, settings.etcdCallTimeout());
      session.status =
          session.call(
              "read etcd status",
              MaintenanceGrpc.newBlockingStub(channel),
              settings.etcdDialTimeout(),
              stub -> stub.status(StatusRequest.getDefaultInstance()));
      return session;
    } finally {
      if (session == null || session.status == null) {
        if (channel != null) {
          channel.shutdownNow();
        }
        tunnel.close();
      }
    }
  }

  String nodeName() {
    return nodeName;
  }

  /** The member's status when the session was opened. */
  StatusResponse status() {
    return status;
  }

  <T> T cluster(String action, Function<ClusterGrpc.ClusterBlockingStub, T> call) {
    return call(action, ClusterGrpc.newBlockingStub(channel), callTimeout, call);
  }

  /**
   * Reads through the quorum, and returns the revision. Upstream's in-memory etcd has no keys, so
   * its leader must do.
   */
  long read(RangeRequest request) {
    return call(
        "read from etcd",
        KVGrpc.newBlockingStub(channel),
        callTimeout,
        stub -> {
          try {
            return stub.range(request).getHeader().getRevision();
          } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED || status.getLeader() == 0) {
              throw e;
            }
            return 0L;
          }
        });
  }

  DeleteRangeResponse delete(DeleteRangeRequest request) {
    return call(
        "delete a key of etcd",
        KVGrpc.newBlockingStub(channel),
        callTimeout,
        stub -> stub.deleteRange(request));
  }

  <T> T maintenance(String action, Function<MaintenanceGrpc.MaintenanceBlockingStub, T> call) {
    return call(action, MaintenanceGrpc.newBlockingStub(channel), callTimeout, call);
  }

  /** etcd refuses a revision that is compacted, but only after this member has freed its pages. */
  void compact(long revision) {
    call(
        "compact etcd",
        KVGrpc.newBlockingStub(channel),
        REWRITE_TIMEOUT,
        stub -> {
          try {
            return stub.compact(
                CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build());
          } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.OUT_OF_RANGE) {
              throw e;
            }
            return null;
          }
        });
  }

  void defragment() {
    call(
        "defragment etcd",
        MaintenanceGrpc.newBlockingStub(channel),
        REWRITE_TIMEOUT,
        stub -> stub.defragment(DefragmentRequest.getDefaultInstance()));
  }

  /** A call without a deadline. Its listener runs on the network's thread and must not block. */
  <Q, R> ClientCall<Q, R> newStream(MethodDescriptor<Q, R> method) {
    return channel.newCall(method, CallOptions.DEFAULT.withExecutor(Runnable::run));
  }

  private <S extends AbstractStub<S>, T> T call(
      String action, S stub, Duration timeout, Function<S, T> call) {
    try {
      return call.apply(stub.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS));
    } catch (StatusRuntimeException e) {
      throw classify(action, e, timeout);
    }
  }

  WorkloadException classify(String action, StatusRuntimeException failure, Duration timeout) {
    return new WorkloadException(
        problem(failure.getStatus()),
        action + " on " + nodeName + ": " + describe(failure, timeout));
  }

  // etcd itself also answers UNAVAILABLE, for example without quorum. Its messages begin with its
  // name.
  private static Problem problem(Status status) {
    boolean byEtcd =
        status.getDescription() != null && status.getDescription().startsWith("etcdserver:");
    return switch (status.getCode()) {
      case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED ->
          byEtcd ? Problem.OTHER : Problem.UNREACHABLE;
      case NOT_FOUND -> Problem.NOT_FOUND;
      case UNAUTHENTICATED -> Problem.UNAUTHORIZED;
      case PERMISSION_DENIED -> Problem.FORBIDDEN;
      default -> Problem.OTHER;
    };
  }

  private String describe(StatusRuntimeException failure, Duration timeout) {
    StringBuilder text = new StringBuilder();
    if (failure.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
      text.append("no answer in ").append(timeout.toSeconds()).append(" s");
    } else {
      String description = failure.getStatus().getDescription();
      // gRPC lists the channel's handlers on further lines, which do not help the user.
      text.append(
          description == null
              ? failure.getStatus().getCode().name()
              : description.lines().findFirst().orElse(""));
    }
    Throwable cause = failure.getCause();
    if (cause != null) {
      text.append(" (").append(PlainWords.of(cause)).append(')');
    }
    tunnel
        .failure()
        .map(f -> WorkloadException.of("port-forward", f).getMessage())
        .ifPresent(f -> text.append(" (").append(f).append(')'));
    return text.toString();
  }

  @Override
  public void close() {
    channel.shutdownNow();
    tunnel.close();
  }
}
