package io.clusterapi.cluster.chart;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.common.io.ByteStreams;
import io.clusterapi.model.Mapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Checks the archive of a chart. Helm follows the references of a values schema to files and
 * servers, so those are refused. Helm gets a new archive, which has only the entries that were
 * checked.
 */
final class ChartArchive {
  private static final int MOST_MIB = 32;
  private static final int FILE_MIB = 5;
  private static final int MOST_FILES = 5000;
  private static final int DEEPEST = 5;
  private static final Set<String> REFERENCES = Set.of("$ref", "$dynamicRef", "$recursiveRef");
  private static final Pattern DRAFT =
      Pattern.compile(
          "https?://json-schema\\.org/(draft-0[467]/|draft/(2019-09|2020-12)/)?schema#?");
  private static final Pattern HOOK =
      Pattern.compile("helm\\.sh/hook[\"']? ?:.{0,200}(install|upgrade|\\{\\{)");
  private static final Pattern CNI = Pattern.compile("/etc/cni/net\\.d");
  private long bytes;
  private int files;

  private ChartArchive() {}

  static byte[] check(byte[] archive) {
    try {
      return new ChartArchive().repack(archive, 0);
    } catch (IOException | IllegalArgumentException _) {
      throw ChartFailure.refused(
          "the chart is not a readable archive, or its values.schema.json is not valid"
              + " JSON; contact its publisher");
    }
  }

  /**
   * Whether Helm may wait for Pods that need another chart's CNI plugin. A hook counts even if the
   * values turn it off.
   */
  static boolean mayWaitForNetwork(byte[] checked, boolean atomic) {
    return (atomic || mentions(checked, HOOK)) && !mentions(checked, CNI);
  }

  /** The name that Helm records for the chart. Empty if its Chart.yaml cannot be read. */
  static Optional<String> findName(byte[] checked) {
    try (TarArchiveInputStream in = new TarArchiveInputStream(unzip(checked), "UTF-8")) {
      for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (entry.getName().matches("[^/]+/Chart\\.yaml")) {
          return Optional.of(new YAMLMapper().readTree(in.readAllBytes()).path("name").asText());
        }
      }
      return Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static boolean mentions(byte[] checked, Pattern text) {
    try (TarArchiveInputStream in = new TarArchiveInputStream(unzip(checked), "UTF-8")) {
      for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        byte[] content = in.readAllBytes();
        if (isSubchart(entry.getName())
            ? mentions(content, text)
            : text.matcher(new String(content, StandardCharsets.ISO_8859_1)).find()) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isSubchart(String file) {
    return file.contains("/charts/") && file.endsWith(".tgz");
  }

  private byte[] repack(byte[] archive, int depth) throws IOException {
    // The size is counted first, since the reader of tar holds a header of any length in memory.
    try (InputStream unpacked = unzip(archive)) {
      bytes += ByteStreams.exhaust(ByteStreams.limit(unpacked, (MOST_MIB << 20) + 1));
    }
    require(bytes <= MOST_MIB << 20, MOST_MIB + " MiB when unpacked");
    require(depth <= DEEPEST, DEEPEST + " levels of packed subcharts");
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (TarArchiveInputStream in = new TarArchiveInputStream(unzip(archive), "UTF-8");
        TarArchiveOutputStream out =
            new TarArchiveOutputStream(new GZIPOutputStream(packed), "UTF-8")) {
      out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        require(++files <= MOST_FILES, MOST_FILES + " files");
        require(
            entry.getSize() <= FILE_MIB << 20 && !entry.isSparse(), FILE_MIB + " MiB in one file");
        if (!entry.isDirectory()) {
          byte[] content = checkFile(entry.getName(), in.readAllBytes(), depth);
          TarArchiveEntry copy = new TarArchiveEntry(entry.getName());
          copy.setSize(content.length);
          out.putArchiveEntry(copy);
          out.write(content);
          out.closeArchiveEntry();
        }
      }
    }
    return packed.toByteArray();
  }

  private static InputStream unzip(byte[] archive) throws IOException {
    return new GZIPInputStream(new ByteArrayInputStream(archive));
  }

  private byte[] checkFile(String name, byte[] content, int depth) throws IOException {
    // Helm cleans such a name, and would find a schema under it.
    if (name.contains("\\")
        || name.contains("\0")
        || (name + "/").contains("/../")
        || name.endsWith("/.")) {
      throw ChartFailure.refused(
          "the chart contains a file path with a backslash, or with . or .. as a segment; contact its publisher");
    }
    if (name.endsWith("/values.schema.json")) {
      checkSchema(content);
    }
    return isSubchart(name) ? repack(content, depth + 1) : content;
  }

  private static void checkSchema(byte[] schema) throws IOException {
    try (JsonParser parser = Mapper.json().createParser(schema)) {
      while (parser.nextToken() != null) {
        String field =
            parser.hasToken(JsonToken.VALUE_STRING) ? String.valueOf(parser.currentName()) : "";
        if ((REFERENCES.contains(field) && !parser.getText().startsWith("#"))
            || (field.equals("$schema") && !DRAFT.matcher(parser.getText()).matches())) {
          throw ChartFailure.refused(
              ("a values.schema.json file in the chart uses %s to refer to another document, on line"
                      + " %d; publish the chart with a self-contained schema")
                  .formatted(field, parser.currentLocation().getLineNr()));
        }
      }
    }
  }

  private static void require(boolean within, String limit) {
    if (!within) {
      throw ChartFailure.refused("the chart has more than " + limit + "; use a smaller chart");
    }
  }
}
