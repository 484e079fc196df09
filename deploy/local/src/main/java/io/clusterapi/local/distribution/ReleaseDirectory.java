package io.clusterapi.local.distribution;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.io.FileUtils;

/**
 * Writes the downloads of a release: archives, Debian packages, clusterctl, and their checksums.
 */
public record ReleaseDirectory(Distribution distribution, Path billOfMaterials) {
  /**
   * Replaces the directory once all files are written, so it never mixes two builds.
   *
   * @return its files
   */
  public List<Path> write(Path directory, Set<Platform> platforms, boolean withHelm)
      throws IOException {
    String version = distribution.version();
    String name = "capi-" + version;
    // A library that cannot be downloaded fails the command before the slow part.
    Map<Platform, PackageListing> listings = new EnumMap<>(Platform.class);
    for (Platform platform : platforms) {
      listings.put(platform, distribution.list(platform, withHelm));
    }
    Path draft = Path.of(directory + ".new");
    FileUtils.deleteDirectory(draft.toFile());
    List<Path> files = new ArrayList<>();
    for (Platform platform : listings.keySet()) {
      PackageListing listing = listings.get(platform);
      listing.add(billOfMaterials, name + ".cdx.json");
      files.add(
          TarArchive.write(listing, name, draft.resolve(name + "-" + platform.id() + ".tar.gz")));
      if (platform.isLinux()) {
        files.add(new DebianPackage(version, platform).write(listing, draft));
      }
    }
    String client = "clusterctl-" + version;
    files.add(
        TarArchive.write(distribution.listClusterctl(), client, draft.resolve(client + ".tar.gz")));
    files.add(writeChecksums(files, draft.resolve("SHA256SUMS")));
    FileUtils.deleteDirectory(directory.toFile());
    Files.move(draft, directory);
    return files.stream().map(file -> directory.resolve(file.getFileName())).toList();
  }

  /** Writes a list for {@code sha256sum --check}. */
  private static Path writeChecksums(List<Path> files, Path list) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path file : files) {
      lines.add(MoreFiles.asByteSource(file).hash(Hashing.sha256()) + "  " + file.getFileName());
    }
    return Files.write(list, lines);
  }
}
