package io.clusterapi.e2e.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.archive.ArchiveCipher;
import io.clusterapi.archive.ArchiveIndex;
import io.clusterapi.archive.ArchiveWriter;
import io.clusterapi.certificates.sealed.SealException;
import io.clusterapi.certificates.sealed.SealKeys;
import io.clusterapi.certificates.sealed.SealedFile;
import io.clusterapi.cluster.chart.ChartArchiveAccess;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.move.ArchiveAccess;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * The first character of the input selects a {@link Format} by its number. No mutation survives
 * encryption or a checksum, so each type of archive also has a format to which this class adds
 * them.
 */
final class ArchiveTarget implements FuzzTarget {
  /** The stored findings depend on this order. */
  private enum Format {
    BACKUP_FILE,
    /** The index and the numbered parts of a backup, one on each line. */
    BACKUP_CONTENT,
    CHART_FILE,
    CHART_TAR,
    SNAPSHOT_FILE,
    SNAPSHOT_CONTENT
  }

  private static final SecretKey KEY = new SecretKeySpec(new byte[32], "AES");
  private static final String SNAPSHOT_NAME = "default/demo/1.db";

  @Override
  public boolean accepts(byte[] input) throws IOException, GeneralSecurityException {
    if (input.length == 0) {
      return false;
    }
    byte[] content = Arrays.copyOfRange(input, 1, input.length);
    return switch (Format.values()[Math.floorMod(input[0] - '0', Format.values().length)]) {
      case BACKUP_FILE -> acceptsBackup(content);
      case BACKUP_CONTENT -> acceptsBackup(packBackup(content));
      case CHART_FILE -> acceptsChart(content);
      case CHART_TAR -> acceptsChart(gzip(content));
      case SNAPSHOT_FILE -> acceptsSnapshot(content);
      case SNAPSHOT_CONTENT -> {
        assertThat(unseal(seal(content))).isEqualTo(content);
        yield true;
      }
    };
  }

  private static boolean acceptsBackup(byte[] zip) throws IOException {
    Path file = Files.write(Files.createTempFile("fuzzed", ".capi"), zip);
    try {
      ArchiveAccess.open(file, new ArchiveCipher(KEY));
      return true;
    } catch (Failure _) {
      return false;
    } finally {
      Files.delete(file);
    }
  }

  private static boolean acceptsChart(byte[] archive) {
    byte[] checked;
    try {
      checked = ChartArchiveAccess.check(archive);
    } catch (OperationFailure _) {
      return false;
    }
    // Helm reads the repacked archive, so the checks must hold for it too.
    ChartArchiveAccess.check(checked);
    return true;
  }

  private static boolean acceptsSnapshot(byte[] sealed) throws IOException {
    try {
      unseal(sealed);
      return true;
    } catch (SealException _) {
      return false;
    }
  }

  private static byte[] packBackup(byte[] lines) throws IOException, GeneralSecurityException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.setLevel(0);
      zip.putNextEntry(new ZipEntry(ArchiveWriter.SALT));
      zip.write(new byte[16]);
      List<String> parts = new String(lines, UTF_8).lines().limit(20).toList();
      for (int i = 0; i < parts.size(); i++) {
        String name = i == 0 ? ArchiveWriter.INDEX : Integer.toString(i - 1);
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(Cipher.ENCRYPT_MODE, KEY);
        cipher.updateAAD(name.getBytes(UTF_8));
        zip.putNextEntry(new ZipEntry(name));
        zip.write(cipher.getIV());
        zip.write(cipher.doFinal(parts.get(i).getBytes(UTF_8)));
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] gzip(byte[] content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(content);
    }
    return bytes.toByteArray();
  }

  private static byte[] seal(byte[] content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    SealedFile.write(new ByteArrayInputStream(content), SNAPSHOT_NAME, sealKeys(), bytes);
    return bytes.toByteArray();
  }

  private static byte[] unseal(byte[] sealed) throws IOException {
    try (InputStream plain = SealedFile.open(new ByteArrayInputStream(sealed), sealKeys())) {
      return plain.readAllBytes();
    }
  }

  private static SealKeys sealKeys() throws SealException {
    return SealKeys.parse(Base64.getEncoder().encodeToString(KEY.getEncoded()));
  }

  @Override
  public Stream<byte[]> seeds() throws IOException, GeneralSecurityException {
    ObjectNode cluster =
        ProjectFiles.objects()
            .filter(object -> ProjectFiles.hasKind(object, "Cluster"))
            .findFirst()
            .orElseThrow();
    byte[] manifest = Mapper.toBytes(cluster);
    byte[] backup = backupOf(cluster);
    byte[] schema = "{\"properties\":{\"a\":{\"$ref\":\"#/a\"}}}".getBytes(UTF_8);
    byte[] subchart = tar("demo/values.schema.json", schema);
    List<byte[]> seeds = new ArrayList<>();
    seeds.add(input(Format.BACKUP_CONTENT, backup));
    seeds.add(input(Format.BACKUP_FILE, packBackup(backup)));
    seeds.add(input(Format.CHART_FILE, gzip(subchart)));
    seeds.add(input(Format.CHART_TAR, subchart));
    seeds.add(input(Format.CHART_TAR, tar("demo/charts/demo.tgz", gzip(subchart))));
    seeds.add(input(Format.CHART_TAR, tar("demo/templates/" + "long".repeat(30), manifest)));
    seeds.add(input(Format.SNAPSHOT_CONTENT, manifest));
    seeds.add(input(Format.SNAPSHOT_FILE, seal(manifest)));
    return seeds.stream();
  }

  private static byte[] backupOf(ObjectNode cluster) throws IOException {
    MoveEntry entry =
        new MoveEntry(
            Owner.CLUSTER,
            MoveEntry.Type.OBJECT,
            "",
            "Cluster",
            "default",
            "demo",
            "demo",
            "1",
            1,
            false,
            false);
    Map<String, List<?>> plan =
        Map.of(
            "namespaces", List.of("default"),
            "moved", List.of(entry),
            "copied", List.of(),
            "namespaceObjects", List.of(ArchiveIndex.namespace("default", null)));
    ArchiveIndex<?> index =
        new ArchiveIndex<>(
            "1",
            "0.7.0",
            Map.of(Owner.CLUSTER, "default"),
            plan,
            new ArchiveIndex.OfPlane(Instant.EPOCH, Map.of()));
    return (Mapper.json().writeValueAsString(index)
            + "\n"
            + Mapper.json().writeValueAsString(new MoveItem(entry, cluster, null)))
        .getBytes(UTF_8);
  }

  private static byte[] tar(String name, byte[] content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes, UTF_8.name())) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      TarArchiveEntry entry = new TarArchiveEntry(name);
      entry.setSize(content.length);
      tar.putArchiveEntry(entry);
      tar.write(content);
      tar.closeArchiveEntry();
    }
    return bytes.toByteArray();
  }

  private static byte[] input(Format format, byte[] content) {
    byte[] input = new byte[content.length + 1];
    input[0] = (byte) Character.forDigit(format.ordinal(), 10);
    System.arraycopy(content, 0, input, 1, content.length);
    return input;
  }
}
