package io.clusterapi.local.distribution;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.zip.Deflater;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/** Writes a package as a {@code tar.gz} with one top-level directory. */
final class TarArchive {
  private TarArchive() {}

  /** The file appears complete or not at all. */
  static Path write(PackageListing listing, String directory, Path file) throws IOException {
    Path draft = Path.of(file + ".new");
    Files.createDirectories(file.getParent());
    GzipParameters fast = new GzipParameters();
    // Jars are compressed already.
    fast.setCompressionLevel(Deflater.BEST_SPEED);
    try (TarArchiveOutputStream tar =
        new TarArchiveOutputStream(
            new GzipCompressorOutputStream(
                new BufferedOutputStream(Files.newOutputStream(draft)), fast))) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      for (PackageListing.Group group : listing.groups()) {
        put(tar, directory + "/", group);
      }
      for (Map.Entry<String, String> link : listing.links().entrySet()) {
        TarArchiveEntry entry =
            new TarArchiveEntry(directory + "/" + link.getKey(), TarConstants.LF_SYMLINK);
        entry.setLinkName(link.getValue());
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
      }
    }
    return Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
  }

  private static void put(TarArchiveOutputStream tar, String prefix, PackageListing.Group group)
      throws IOException {
    String first = group.names().getFirst();
    for (String name : group.names()) {
      boolean stored = name.equals(first);
      TarArchiveEntry entry =
          new TarArchiveEntry(
              prefix + name, stored ? TarConstants.LF_NORMAL : TarConstants.LF_LINK);
      entry.setMode(group.content().mode());
      entry.setModTime(group.content().modifiedMillis());
      if (stored) {
        entry.setSize(group.content().size());
        tar.putArchiveEntry(entry);
        try (InputStream in = group.content().source().open()) {
          in.transferTo(tar);
        }
      } else {
        entry.setLinkName(prefix + first);
        tar.putArchiveEntry(entry);
      }
      tar.closeArchiveEntry();
    }
  }
}
