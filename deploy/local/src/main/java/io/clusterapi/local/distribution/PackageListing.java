package io.clusterapi.local.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.commons.io.IOUtils;

/**
 * The files of a package, before they are written in some format. A later file replaces one of the
 * same name.
 */
public final class PackageListing implements PackageContent {
  private final SortedMap<String, Content> files = new TreeMap<>();
  private final SortedMap<String, String> links = new TreeMap<>();

  @FunctionalInterface
  interface Source {
    InputStream open() throws IOException;
  }

  record Content(long size, long checksum, int mode, long modifiedMillis, Source source) {
    private String fingerprint() {
      return size + " " + checksum + " " + mode;
    }
  }

  /** Files with equal content. An archive stores the first, and the others as hard links. */
  record Group(Content content, List<String> names) {}

  @Override
  public void add(Path source, String name) throws IOException {
    if (Files.isDirectory(source)) {
      try (Stream<Path> all = Files.walk(source)) {
        for (Path file : all.filter(Files::isRegularFile).toList()) {
          add(file, name + "/" + source.relativize(file));
        }
      }
    } else {
      long modified = Files.getLastModifiedTime(source).toMillis();
      put(
          name,
          Files.isExecutable(source) ? 0755 : 0644,
          modified,
          () -> Files.newInputStream(source));
    }
  }

  @Override
  public void add(byte[] content, String name) throws IOException {
    int mode = files.containsKey(name) ? files.get(name).mode() : 0644;
    put(name, mode, System.currentTimeMillis(), () -> new ByteArrayInputStream(content));
  }

  private void put(String name, int mode, long modified, Source source) throws IOException {
    try (CheckedInputStream in = new CheckedInputStream(source.open(), new CRC32())) {
      long size = in.transferTo(OutputStream.nullOutputStream());
      files.put(name, new Content(size, in.getChecksum().getValue(), mode, modified, source));
    }
  }

  @Override
  public void link(String name, String target) {
    links.put(name, target);
  }

  /** Adds the file BUILD_ID, which tells two builds of one version apart. */
  public void addBuildId() throws IOException {
    Hasher hasher = Hashing.sha256().newHasher();
    files.forEach(
        (name, content) -> hasher.putString(name + " " + content.fingerprint() + "\n", UTF_8));
    add((hasher.hash().toString().substring(0, 12) + "\n").getBytes(UTF_8), "BUILD_ID");
  }

  SortedMap<String, Content> files() {
    return files;
  }

  SortedMap<String, String> links() {
    return links;
  }

  /** Groups the files by content, the shortest name first. The services share most libraries. */
  List<Group> groups() throws IOException {
    List<Group> groups = new ArrayList<>();
    Map<String, Group> byFingerprint = new HashMap<>();
    for (Map.Entry<String, Content> file : files.entrySet()) {
      Content content = file.getValue();
      Group group = byFingerprint.get(content.fingerprint());
      if (group == null || !isEqual(group.content(), content)) {
        group = new Group(content, new ArrayList<>());
        groups.add(group);
        byFingerprint.put(content.fingerprint(), group);
      }
      group.names().add(file.getKey());
    }
    groups.forEach(group -> group.names().sort(Comparator.comparingInt(String::length)));
    return groups;
  }

  private static boolean isEqual(Content first, Content second) throws IOException {
    try (InputStream one = first.source().open();
        InputStream other = second.source().open()) {
      return IOUtils.contentEquals(one, other);
    }
  }
}
