package io.clusterapi.certificates.sealed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A compressed and encrypted file of any size, written and read in constant memory.
 *
 * <p>The first line is {@code capi-sealed/1 KEY_ID NAME}. The content follows as gzip in Tink's
 * AES-GCM-HKDF streaming format: 256-bit keys, SHA-256, segments of 64 KiB. That format numbers the
 * segments and marks the last. The first line is its associated data, so nobody without the key can
 * give a file another name.
 */
public final class SealedFile {
  private static final String FORMAT = "capi-sealed/1";
  private static final Pattern HEADER = Pattern.compile(FORMAT + " ([0-9a-f]{16}) ([!-~]+)\n");
  private static final int SEGMENT = 64 * 1024;

  /** The most bytes of a first line. */
  public static final int LONGEST_HEADER = 1024;

  private SealedFile() {}

  /** The ID of the key that sealed a file, from the file's first bytes. */
  public static String keyId(byte[] start) throws IOException {
    return parse(firstLine(new ByteArrayInputStream(start))).group(1);
  }

  /**
   * Seals all of {@code plain} and closes neither stream. After a failure the file lacks its end
   * mark, and nobody can read it.
   *
   * @return the number of plain bytes
   */
  public static long write(InputStream plain, String name, SealKeys keys, OutputStream sealed)
      throws IOException {
    byte[] header = (FORMAT + " " + keys.firstId() + " " + name + "\n").getBytes(UTF_8);
    sealed.write(header);
    FastGzip compressed;
    try {
      compressed =
          new FastGzip(
              cipher(keys.get(keys.firstId())).newEncryptingStream(new LeftOpen(sealed), header));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every JDK has AES-GCM", e);
    }
    try {
      long size = plain.transferTo(compressed);
      compressed.close();
      return size;
    } finally {
      compressed.release();
    }
  }

  /**
   * The content of a file of any name. A read throws {@link SealException} where the file is
   * damaged or cut, so the content counts only once its end is read.
   */
  public static InputStream open(InputStream sealed, SealKeys keys) throws IOException {
    return open(sealed, keys, _ -> true);
  }

  /** The same, but refuses a file that was written under another name. */
  public static InputStream open(InputStream sealed, SealKeys keys, String name)
      throws IOException {
    return open(sealed, keys, name::equals);
  }

  private static InputStream open(InputStream sealed, SealKeys keys, Predicate<String> isName)
      throws IOException {
    byte[] line = firstLine(sealed);
    Matcher header = parse(line);
    if (!isName.test(header.group(2))) {
      throw SealException.damaged(
          "the file was written for another namespace, cluster or snapshot, not for the requested one");
    }
    Source source = new Source(sealed);
    try {
      return new Plain(source, cipher(keys.get(header.group(1))).newDecryptingStream(source, line));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every JDK has AES-GCM", e);
    }
  }

  private static Matcher parse(byte[] line) throws SealException {
    Matcher header = HEADER.matcher(new String(line, UTF_8));
    if (!header.matches()) {
      throw SealException.damaged("the file is not a snapshot in the format " + FORMAT);
    }
    return header;
  }

  private static byte[] firstLine(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    int next = 0;
    while (next != '\n' && line.size() < LONGEST_HEADER && (next = in.read()) >= 0) {
      line.write(next);
    }
    return line.toByteArray();
  }

  private static StreamingAead cipher(byte[] key) throws GeneralSecurityException {
    return new AesGcmHkdfStreaming(key, "HmacSha256", SealKeys.KEY_BYTES, SEGMENT, 0);
  }

  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out, SEGMENT);
      def.setLevel(Deflater.BEST_SPEED);
    }

    /** Frees the native memory without ending the file. */
    void release() {
      def.end();
    }
  }

  private static final class LeftOpen extends FilterOutputStream {
    LeftOpen(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length);
    }

    @Override
    public void close() throws IOException {
      flush();
    }
  }

  /** Remembers a failure of the disk or the network, which says nothing about the file. */
  private static final class Source extends FilterInputStream {
    private IOException failure;

    Source(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      try {
        return in.read(bytes, offset, length);
      } catch (IOException e) {
        failure = e;
        throw e;
      }
    }

    IOException explainFailure() {
      return failure != null ? failure : SealException.damaged("the file is damaged or truncated");
    }
  }

  private static final class Plain extends InputStream {
    private final Source source;
    private final InputStream decrypted;
    private final InputStream inflated;

    Plain(Source source, InputStream decrypted) throws IOException {
      this.source = source;
      this.decrypted = decrypted;
      try {
        inflated = new GZIPInputStream(decrypted, SEGMENT);
      } catch (IOException _) {
        throw source.explainFailure();
      }
    }

    @Override
    public int read() throws IOException {
      byte[] one = readNBytes(1);
      return one.length == 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      try {
        int count = inflated.read(bytes, offset, length);
        if (count < 0) {
          // gzip may stop before the cipher has seen its end mark.
          decrypted.transferTo(OutputStream.nullOutputStream());
        }
        return count;
      } catch (IOException _) {
        throw source.explainFailure();
      }
    }

    @Override
    public void close() throws IOException {
      inflated.close();
    }
  }
}
