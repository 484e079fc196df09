package io.clusterapi.simulator.workload.etcd;

import com.google.protobuf.ByteString;
import io.clusterapi.simulator.workload.etcd.EtcdStorage.SnapshotFault;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.GrpcServerRequest;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.SplittableRandom;

/**
 * Streams one snapshot as etcd does: pieces of 32 KiB as fast as the client takes them, then their
 * SHA-256. The {@link EtcdDatabase} comes first, and noise fills the rest of the member's file.
 */
final class SnapshotSender {
  private static final int PIECE = 32 * 1024;

  private final GrpcServerRequest<SnapshotRequest, SnapshotResponse> call;
  private final SplittableRandom noise;
  private final MessageDigest hash;
  private final EtcdStorage storage;
  private final ByteBuffer content;
  private final long size;
  private SnapshotFault fault;
  private long remaining;

  SnapshotSender(
      GrpcServerRequest<SnapshotRequest, SnapshotResponse> call,
      EtcdCluster cluster,
      long member,
      EtcdDatabase database) {
    this.call = call;
    this.noise = new SplittableRandom(cluster.clusterId() + cluster.revision());
    this.storage = cluster.storage();
    this.content = ByteBuffer.wrap(database.toBytes());
    this.size = Math.max(storage.size(member), EtcdStorage.wholePages(content.remaining()));
    this.fault = storage.snapshotFault();
    this.remaining = size;
    this.hash = newHash();
  }

  static MessageDigest newHash() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A write completes only when the client's window has room for it. */
  void sendNext() {
    if (remaining == 0) {
      call.response().end(message(hash.digest()));
      return;
    }
    byte[] piece = new byte[(int) Math.min(PIECE, remaining)];
    noise.nextBytes(piece);
    content.get(piece, 0, Math.min(piece.length, content.remaining()));
    hash.update(piece);
    remaining -= piece.length;
    switch (remaining < size / 2 ? fault : SnapshotFault.NONE) {
      case NONE -> send(piece);
      case FLIPPED_BYTE -> {
        piece[0] ^= 1;
        fault = SnapshotFault.NONE;
        send(piece);
      }
      case CUT -> call.connection().close();
      case SILENCE -> {
        // The call stays open until the client gives up.
      }
    }
  }

  private void send(byte[] piece) {
    storage.countSent(piece.length);
    Context context = Vertx.currentContext();
    call.response().write(message(piece)).onSuccess(_ -> context.runOnContext(_ -> sendNext()));
  }

  private SnapshotResponse message(byte[] blob) {
    return SnapshotResponse.newBuilder()
        .setRemainingBytes(remaining)
        .setBlob(ByteString.copyFrom(blob))
        .build();
  }
}
