package io.clusterapi.provider.observation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.loop.persistence.Compression;
import io.clusterapi.provider.driver.Recent;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Packs watch requests, since a part may be in use for years. The same part of two clusters differs
 * in little more than names and identifiers, so a request is compressed against an earlier one.
 */
final class CompressedRequests {
  private static final int MOST_SAMPLES = 500;
  private static final int MOST_SAMPLE_BYTES = 4096;
  private static final int NO_TEXT = -1;

  /** The description of a part, without what its observer knows anyway. */
  static final class Packed {
    private final byte[] sample;
    private final byte[] bytes;

    private Packed(byte[] sample, byte[] bytes) {
      this.sample = sample;
      this.bytes = bytes;
    }

    /** The bytes that it shares with no other. */
    int size() {
      return bytes.length;
    }

    PartWatchRequest unpack(
        Account account, String kind, String ownerUid, String key, PartPhase phase) {
      ByteBuffer in = ByteBuffer.wrap(Compression.expand(bytes, sample));
      String id = readText(in);
      Map<String, String> attributes = readMap(in);
      String parameters = readText(in);
      Map<String, String> inputs = readMap(in);
      String mark = readText(in);
      return new PartWatchRequest(
          account,
          kind,
          ownerUid,
          key,
          id,
          phase,
          attributes,
          parameters,
          inputs,
          in.getLong(),
          mark == null ? ownerUid : mark);
    }
  }

  private record Role(String kind, String key, PartPhase phase) {}

  private final Map<Role, byte[]> samples = new Recent<>(MOST_SAMPLES);

  /** For one thread at a time. */
  Packed pack(PartWatchRequest part) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(1024);
    write(out, part.id());
    write(out, part.attributes());
    write(out, part.parameters());
    write(out, part.inputs());
    write(out, part.mark().equals(part.ownerUid()) ? null : part.mark());
    out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(part.asOf()).array());
    byte[] text = out.toByteArray();
    byte[] sample =
        samples.computeIfAbsent(
            new Role(part.kind(), part.key(), part.phase()),
            _ -> Arrays.copyOf(text, Math.min(text.length, MOST_SAMPLE_BYTES)));
    return new Packed(sample, Compression.compress(text, sample));
  }

  private static void write(ByteArrayOutputStream out, Map<String, String> texts) {
    texts.forEach((name, text) -> {
      if (text != null) {
        write(out, name);
        write(out, text);
      }
    });
    write(out, (String) null);
  }

  private static void write(ByteArrayOutputStream out, String text) {
    byte[] bytes = text == null ? new byte[0] : text.getBytes(UTF_8);
    int length = text == null ? NO_TEXT : bytes.length;
    out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(length).array());
    out.writeBytes(bytes);
  }

  private static Map<String, String> readMap(ByteBuffer in) {
    Map<String, String> texts = new HashMap<>();
    for (String name = readText(in); name != null; name = readText(in)) {
      texts.put(name, readText(in));
    }
    return Map.copyOf(texts);
  }

  private static String readText(ByteBuffer in) {
    int length = in.getInt();
    if (length == NO_TEXT) {
      return null;
    }
    String text = new String(in.array(), in.position(), length, UTF_8);
    in.position(in.position() + length);
    return text;
  }
}
