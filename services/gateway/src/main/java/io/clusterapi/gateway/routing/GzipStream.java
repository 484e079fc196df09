package io.clusterapi.gateway.routing;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Compresses a stream chunk by chunk, so that a list of any size takes little memory. */
final class GzipStream implements ReadStream<Buffer> {
  private static final int BUFFER_BYTES = 16 << 10;

  private final ReadStream<Buffer> source;
  private final ByteArrayOutputStream packed = new ByteArrayOutputStream();
  private final GZIPOutputStream gzip;
  private Handler<Buffer> reader;

  GzipStream(ReadStream<Buffer> source) {
    this.source = source;
    try {
      this.gzip =
          new GZIPOutputStream(packed, BUFFER_BYTES) {
            {
              def.setLevel(Deflater.BEST_SPEED);
            }
          };
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public ReadStream<Buffer> handler(Handler<Buffer> handler) {
    reader = handler;
    source.handler(handler == null ? null : chunk -> compress(chunk.getBytes(), false));
    return this;
  }

  @Override
  public ReadStream<Buffer> endHandler(Handler<Void> handler) {
    source.endHandler(
        handler == null
            ? null
            : _ -> {
              compress(new byte[0], true);
              handler.handle(null);
            });
    return this;
  }

  private void compress(byte[] bytes, boolean last) {
    try {
      gzip.write(bytes);
      if (last) {
        gzip.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (packed.size() > 0 && reader != null) {
      Buffer chunk = Buffer.buffer(packed.toByteArray());
      packed.reset();
      reader.handle(chunk);
    }
  }

  @Override
  public ReadStream<Buffer> exceptionHandler(Handler<Throwable> handler) {
    source.exceptionHandler(handler);
    return this;
  }

  @Override
  public ReadStream<Buffer> pause() {
    source.pause();
    return this;
  }

  @Override
  public ReadStream<Buffer> resume() {
    source.resume();
    return this;
  }

  @Override
  public ReadStream<Buffer> fetch(long amount) {
    source.fetch(amount);
    return this;
  }
}
