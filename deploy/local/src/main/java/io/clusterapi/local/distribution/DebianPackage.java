package io.clusterapi.local.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.local.terminal.Terminal;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.vafer.jdeb.Compression;
import org.vafer.jdeb.Console;
import org.vafer.jdeb.DataConsumer;
import org.vafer.jdeb.DataProducer;
import org.vafer.jdeb.DebMaker;
import org.vafer.jdeb.PackagingException;
import org.vafer.jdeb.shaded.commons.compress.archivers.tar.TarArchiveEntry;
import org.vafer.jdeb.shaded.commons.compress.archivers.tar.TarConstants;

/**
 * Writes a package as a {@code .deb}. It has no maintainer scripts, so installing, upgrading or
 * purging it touches neither a running installation nor its data. It only recommends Java, because
 * Debian 12 has no Java 25, and dpkg cannot see an unpacked one.
 */
public record DebianPackage(String version, Platform platform) {
  private static final String HOME = "./usr/lib/capi/";
  private static final String CONTROL =
      """
      Package: capi
      Version: %s
      Architecture: %s
      Section: admin
      Priority: optional
      Maintainer: The Cluster API on Kafka authors
      Recommends: java25-runtime-headless
      Description: Cluster API without a management cluster
       Creates and operates Kubernetes clusters from Cluster API manifests.
       This package starts nothing: "capi install" sets up the service.
      """;

  Path write(PackageListing listing, Path directory) throws IOException {
    return write(listing, directory, Compression.GZIP);
  }

  /** Writes a file that is about a tenth larger, in a fraction of the time. */
  public Path writeUncompressed(PackageListing listing, Path directory) throws IOException {
    return write(listing, directory, Compression.NONE);
  }

  private Path write(PackageListing listing, Path directory, Compression compression)
      throws IOException {
    // A tilde sorts a pre-release before its release.
    String debianVersion = version.replace('-', '~');
    Path file =
        directory.resolve("capi_%s_%s.deb".formatted(debianVersion, platform.architecture()));
    Path control = Files.createTempDirectory(directory, "debian-").resolve("control");
    try {
      Files.writeString(control, CONTROL.formatted(debianVersion, platform.architecture()));
      DataProducer files = consumer -> produce(listing, consumer);
      DebMaker maker = new DebMaker(new WarningsOnly(), List.of(files), List.of());
      maker.setControl(control.getParent().toFile());
      maker.setDeb(file.toFile());
      maker.setEncoding(UTF_8);
      maker.createDeb(compression);
      return file;
    } catch (PackagingException e) {
      throw new IOException("Cannot write %s: %s".formatted(file, e.getCause()), e);
    } finally {
      Files.deleteIfExists(control);
      Files.delete(control.getParent());
    }
  }

  private static void produce(PackageListing listing, DataConsumer consumer) throws IOException {
    for (PackageListing.Group group : listing.groups()) {
      produce(group, consumer);
    }
    Map<String, String> links = new TreeMap<>();
    listing.links().forEach((name, target) -> links.put(HOME + name, target));
    links.put("./usr/bin/capi", "/usr/lib/capi/capi");
    links.put("./usr/bin/clusterctl", "/usr/lib/capi/clusterctl/clusterctl");
    links.put("./usr/share/doc/capi/copyright", "/usr/lib/capi/LICENSE");
    for (Map.Entry<String, String> link : links.entrySet()) {
      TarArchiveEntry entry = entry(link.getKey(), TarConstants.LF_SYMLINK, 0777);
      entry.setLinkName(link.getValue());
      consumer.onEachLink(entry);
    }
  }

  private static void produce(PackageListing.Group group, DataConsumer consumer)
      throws IOException {
    PackageListing.Content content = group.content();
    String first = HOME + group.names().getFirst();
    for (String name : group.names()) {
      // jdeb rejects links to long names, so a few libraries are stored more than once.
      boolean stored = first.equals(HOME + name) || first.length() > TarConstants.NAMELEN;
      TarArchiveEntry entry =
          entry(
              HOME + name, stored ? TarConstants.LF_NORMAL : TarConstants.LF_LINK, content.mode());
      entry.setModTime(content.modifiedMillis());
      if (stored) {
        entry.setSize(content.size());
        try (InputStream in = new BufferedInputStream(content.source().open())) {
          consumer.onEachFile(in, entry);
        }
      } else {
        entry.setLinkName(first);
        consumer.onEachLink(entry);
      }
    }
  }

  private static TarArchiveEntry entry(String name, byte type, int mode) {
    TarArchiveEntry entry = new TarArchiveEntry(name, type);
    entry.setNames("root", "root");
    entry.setMode(mode);
    return entry;
  }

  private static final class WarningsOnly implements Console {
    @Override
    public void debug(String message) {}

    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {
      Terminal.error("warning: " + message);
    }
  }
}
