package io.clusterapi.clusterctl.support;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.generate.YamlText;
import io.clusterapi.model.redaction.TextRedaction;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The files of a bundle, in one folder of a ZIP. Each file leaves the memory when it is added. */
final class BundleArchive implements AutoCloseable {
  private static final Pattern CONTROL_CHARACTERS = Pattern.compile("[\\p{Cc}\\p{Cf}]+");

  private final ZipOutputStream zip;
  private final String folder;
  private long bytes;

  BundleArchive(OutputStream out, String folder) {
    this.zip = new ZipOutputStream(new BufferedOutputStream(out));
    this.folder = safeName(folder);
  }

  /** A name that stays in its folder on every system. Different names stay different. */
  static String safeName(String name) {
    String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("*", "%2A");
    return encoded.matches("\\.*") ? "%" + encoded.replace(".", "%2E") : encoded;
  }

  /** Users choose names and messages. They must not steer a terminal or forge lines. */
  static String safeLine(String line) {
    return CONTROL_CHARACTERS.matcher(TextRedaction.redact(line)).replaceAll(" ");
  }

  void addLines(List<String> lines, String... path) {
    add(lines.stream().map(line -> safeLine(line) + "\n").collect(Collectors.joining()), path);
  }

  /** The caller has redacted the documents. */
  void addYaml(List<? extends JsonNode> documents, String... path) {
    add(YamlText.of(documents), path);
  }

  private void add(String text, String... path) {
    String name = Stream.of(path).map(BundleArchive::safeName).collect(Collectors.joining("/"));
    byte[] content = text.getBytes(StandardCharsets.UTF_8);
    bytes += content.length;
    try {
      zip.putNextEntry(new ZipEntry(folder + "/" + name));
      zip.write(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The size so far, before compression. */
  long bytes() {
    return bytes;
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
