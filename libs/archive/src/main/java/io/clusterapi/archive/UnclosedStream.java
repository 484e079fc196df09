package io.clusterapi.archive;

import java.io.IOException;
import java.io.OutputStream;

/** Keeps a stream open when the stream that wraps it is closed. */
final class UnclosedStream extends OutputStream {
  private final OutputStream out;

  UnclosedStream(OutputStream out) {
    this.out = out;
  }

  @Override
  public void write(int one) throws IOException {
    out.write(one);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    out.write(bytes, offset, length);
  }
}
