package io.clusterapi.gateway.page;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A file of the page, ready to send. Only the compressed form is kept, because the manual is large.
 *
 * @param tag the ETag; it is weak, because it covers both encodings
 */
record PageFile(String type, String tag, byte[] gzipped) {
  static PageFile of(String type, byte[] content) {
    CRC32 crc = new CRC32();
    crc.update(content);
    return new PageFile(
        type, "W/\"%x-%x\"".formatted(content.length, crc.getValue()), gzip(content));
  }

  byte[] plain() {
    try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(gzipped))) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] gzip(byte[] content) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return packed.toByteArray();
  }
}
