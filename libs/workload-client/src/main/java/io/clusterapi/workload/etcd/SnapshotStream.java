package io.clusterapi.workload.etcd;

import com.google.protobuf.ByteString;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A member's database followed by its SHA-256: the file that {@code etcdutl} reads. The stream ends
 * only if that hash matches. Every failure is a {@link WorkloadException}.
 *
 * <p>etcd sends only as fast as the caller reads. HTTP/2's window spans the whole tunnel, so all
 * hops together hold no more than that window.
 */
public final class SnapshotStream extends InputStream {
  private static final String ACTION = "read a snapshot of etcd";
  private static final int PIECES_AHEAD = 4;

  /** A piece of the file, or else the end of the call. */
  private record Arrival(ByteString piece, Status end) {}

  private final EtcdSession session;
  private final long revision;
  private final Duration idleTimeout;
  private final ClientCall<SnapshotRequest, SnapshotResponse> call;
  private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
  private final MessageDigest hash = sha256();
  private ByteString piece = ByteString.EMPTY;
  private int position;
  private boolean verified;
  private WorkloadException failure;

  /** Takes over the session. */
  SnapshotStream(EtcdSession session, long revision, Duration idleTimeout) {
    this.session = session;
    this.revision = revision;
    this.idleTimeout = idleTimeout;
    this.call = session.newStream(MaintenanceGrpc.getSnapshotMethod());
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(SnapshotResponse message) {
            arrivals.add(new Arrival(message.getBlob(), null));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            arrivals.add(new Arrival(null, status));
          }
        },
        new Metadata());
    call.sendMessage(SnapshotRequest.getDefaultInstance());
    call.halfClose();
    call.request(PIECES_AHEAD);
  }

  /** The snapshot holds every change up to this revision, and perhaps later ones. */
  public long revision() {
    return revision;
  }

  /** The Node whose member sends the snapshot. */
  public String nodeName() {
    return session.nodeName();
  }

  public String etcdVersion() {
    return session.status().getVersion();
  }

  @Override
  public int read() {
    return hasMore() ? piece.byteAt(position++) & 0xff : -1;
  }

  @Override
  public int read(byte[] target, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, target.length);
    if (length == 0) {
      return 0;
    }
    if (!hasMore()) {
      return -1;
    }
    int count = Math.min(length, piece.size() - position);
    piece.substring(position, position + count).copyTo(target, offset);
    position += count;
    return count;
  }

  private boolean hasMore() {
    while (position == piece.size() && !verified) {
      if (failure != null) {
        throw failure;
      }
      take(awaitArrival());
    }
    return !verified;
  }

  // The last piece is the hash, so a piece is hashed only when another follows.
  private void take(Arrival arrival) {
    if (arrival.piece() != null) {
      call.request(1);
      hash.update(piece.asReadOnlyByteBuffer());
      piece = arrival.piece();
      position = 0;
    } else if (!arrival.end().isOk()) {
      failure = session.classify(ACTION, arrival.end().asRuntimeException(), idleTimeout);
    } else if (MessageDigest.isEqual(hash.digest(), piece.toByteArray())) {
      verified = true;
    } else {
      failure =
          new WorkloadException(
              Problem.OTHER,
              ACTION + " on " + nodeName() + ": the data does not match etcd's SHA-256");
    }
  }

  private Arrival awaitArrival() {
    try {
      Arrival arrival = arrivals.poll(idleTimeout.toMillis(), TimeUnit.MILLISECONDS);
      return arrival != null ? arrival : new Arrival(null, Status.DEADLINE_EXCEEDED);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Arrival(null, Status.CANCELLED.withDescription("interrupted"));
    }
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  /** Any thread may call this. A waiting read then fails. */
  @Override
  public void close() {
    session.close();
  }
}
