package io.clusterapi.vsphere.cloud.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.provider.secret.IgnitionData;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The options of a virtual machine that hold its bootstrap data. */
final class BootstrapOptions {
  private static final String CLOUD_INIT = "guestinfo.userdata";
  private static final String IGNITION = "guestinfo.ignition.config.data";
  private static final String ENCODING = ".encoding";

  /** Whoever may edit the virtual machine chooses what is decompressed. */
  private static final int MOST_BYTES = 4 << 20;

  private BootstrapOptions() {}

  /** The options that hand the bootstrap data to cloud-init or to Ignition. */
  static Map<String, String> of(byte[] data) {
    String key = IgnitionData.version(data).isPresent() ? IGNITION : CLOUD_INIT;
    return Map.of(key, compressed(data), key + ENCODING, "gzip+base64");
  }

  /**
   * The changes that remove the bootstrap data, where an empty value deletes its option. cloud-init
   * reads its options again at each boot and then runs {@code bootcmd}, so those commands stay.
   *
   * @param option returns the current value of an option, or empty text
   */
  static Map<String, String> afterFirstBoot(UnaryOperator<String> option) {
    Map<String, String> changes = new TreeMap<>();
    if (!option.apply(IGNITION).isEmpty()) {
      changes.put(IGNITION, "");
    }
    if (!option.apply(CLOUD_INIT).isEmpty()) {
      String data = decoded(option.apply(CLOUD_INIT), option.apply(CLOUD_INIT + ENCODING));
      String kept = bootCommands(data);
      if (kept.isEmpty()) {
        changes.put(CLOUD_INIT, "");
      } else if (!kept.equals(data)) {
        changes.putAll(of(kept.getBytes(UTF_8)));
      }
    }
    return changes;
  }

  /**
   * The header and the key {@code bootcmd} of a cloud-config; empty if it lacks either. It is cut
   * out by lines, because a Jinja template need not be valid YAML.
   */
  private static String bootCommands(String data) {
    List<String> header = data.lines().takeWhile(line -> line.startsWith("#")).toList();
    List<String> rest = data.lines().dropWhile(line -> !line.startsWith("bootcmd:")).toList();
    if (rest.isEmpty() || header.stream().noneMatch(line -> line.strip().equals("#cloud-config"))) {
      return "";
    }
    Stream<String> commands =
        rest.stream()
            .skip(1)
            .takeWhile(line -> line.isEmpty() || line.startsWith(" ") || line.startsWith("-"));
    return Stream.of(header.stream(), Stream.of(rest.getFirst()), commands)
        .flatMap(lines -> lines)
        .collect(Collectors.joining("\n", "", "\n"));
  }

  /** Empty if the guest could not have decoded the value either. */
  private static String decoded(String value, String encoding) {
    if (encoding.isEmpty()) {
      return value;
    }
    try (InputStream raw = new ByteArrayInputStream(Base64.getMimeDecoder().decode(value));
        InputStream plain = encoding.startsWith("gz") ? new GZIPInputStream(raw) : raw) {
      return new String(plain.readNBytes(MOST_BYTES), UTF_8);
    } catch (IllegalArgumentException | IOException _) {
      return "";
    }
  }

  /**
   * Compresses the data: vCenter refuses options of more than 64 KB, and bootstrap data can be
   * nearly as large.
   */
  private static String compressed(byte[] data) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(data);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(packed.toByteArray());
  }
}
