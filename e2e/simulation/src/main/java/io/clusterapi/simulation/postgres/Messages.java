package io.clusterapi.simulation.postgres;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Cuts a stream of PostgreSQL's protocol into messages. */
final class Messages {
  private byte[] bytes = new byte[1024];
  private int start;
  private int end;

  void add(byte[] piece, int count) {
    if (end + count > bytes.length) {
      int kept = end - start;
      bytes = Arrays.copyOfRange(bytes, start, start + Math.max(1024, 2 * (kept + count)));
      start = 0;
      end = kept;
    }
    System.arraycopy(piece, 0, bytes, end, count);
    end += count;
  }

  /** The next whole message, from its type on; null if there is none. */
  byte[] next() {
    return take(1);
  }

  /** The same for a client's first messages, which have no type. */
  byte[] nextWithoutType() {
    return take(0);
  }

  private byte[] take(int lengthAt) {
    if (end - start < lengthAt + 4) {
      return null;
    }
    int size = lengthAt + ByteBuffer.wrap(bytes).getInt(start + lengthAt);
    if (end - start < size) {
      return null;
    }
    start += size;
    return Arrays.copyOfRange(bytes, start - size, start);
  }
}
