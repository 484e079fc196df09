package io.clusterapi.simulator.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * A Helm repository with stand-ins for the charts of the complete flavor, and with an application
 * that a cluster can have several times.
 */
public final class Charts {
  static final String PATH = "/charts/";

  private record Chart(String name, String version, String template) {
    String file() {
      return name + "-" + version + ".tgz";
    }
  }

  private static final List<Chart> ALL =
      List.of(
          new Chart("cilium", "1.20.0", "network"),
          new Chart("tigera-operator", "v3.31.7", "network"),
          new Chart("aws-cloud-controller-manager", "0.0.11", "cloud"),
          new Chart("cloud-provider-azure", "1.36.0", "cloud"),
          new Chart("vsphere-cpi", "1.36.0", "cloud"),
          new Chart("aws-ebs-csi-driver", "2.63.1", "storage"),
          new Chart("azuredisk-csi-driver", "1.34.5", "storage"),
          new Chart("vsphere-csi", "3.8.1", "storage"),
          new Chart("example-app", "1.0.0", "application"));

  private Charts() {}

  /** The index or an archive, by the path of its URL. */
  public static Optional<byte[]> find(String path) {
    if (path.equals(PATH + "index.yaml")) {
      return Optional.of(writeIndex().getBytes(UTF_8));
    }
    return ALL.stream()
        .filter(chart -> path.equals(PATH + chart.file()))
        .findFirst()
        .map(Charts::pack);
  }

  private static String writeIndex() {
    return ALL.stream()
        .map(chart ->
            "  %1$s: [{name: %1$s, version: %2$s, urls: [%3$s]}]\n"
                .formatted(chart.name(), chart.version(), chart.file()))
        .collect(Collectors.joining("", "apiVersion: v1\nentries:\n", ""));
  }

  private static byte[] pack(Chart chart) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(packed))) {
      String about =
          "apiVersion: v2\nname: %s\nversion: %s\nappVersion: simulated\n"
              .formatted(chart.name(), chart.version());
      add(tar, chart.name() + "/Chart.yaml", about.getBytes(UTF_8));
      for (String template : List.of("guard.yaml", chart.template() + ".yaml")) {
        try (InputStream text = Charts.class.getResourceAsStream("charts/" + template)) {
          add(tar, chart.name() + "/templates/" + template, text.readAllBytes());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return packed.toByteArray();
  }

  private static void add(TarArchiveOutputStream tar, String name, byte[] content)
      throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(content.length);
    tar.putArchiveEntry(entry);
    tar.write(content);
    tar.closeArchiveEntry();
  }
}
