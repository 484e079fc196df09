package io.clusterapi.controlplane.storage;

import io.clusterapi.certificates.sealed.SealException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;

/**
 * Counts and hashes what is read. It fails above a size, and after an hour, since a source that
 * trickles would keep its place among the transfers for ever.
 */
final class MeasuredStream extends InputStream {
  private final InputStream in;
  private final long most;
  private final MessageDigest digest;
  private final long deadline = System.nanoTime() + Duration.ofHours(1).toNanos();
  private long size;

  MeasuredStream(InputStream in, long most) {
    this.in = in;
    this.most = most;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = readNBytes(1);
    return one.length == 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int count = in.read(bytes, offset, length);
    if (count > 0) {
      digest.update(bytes, offset, count);
      size += count;
    }
    if (size > most) {
      throw SealException.damaged("the file is larger than " + (most >> 20) + " MiB");
    }
    if (System.nanoTime() - deadline > 0) {
      throw new InterruptedIOException("the transfer took more than an hour");
    }
    return count;
  }

  long size() {
    return size;
  }

  /** Call it once, at the end. */
  String sha256() {
    return HexFormat.of().formatHex(digest.digest());
  }
}
