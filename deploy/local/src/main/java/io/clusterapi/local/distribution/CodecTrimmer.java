package io.clusterapi.local.distribution;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.apache.commons.io.output.CloseShieldOutputStream;

/**
 * Removes other platforms' native code from Kafka's compression codecs, which carry it for about
 * twenty.
 */
record CodecTrimmer(Platform platform) {
  /** The broker's copies of the codecs are nested in capi-embedded. */
  private static final Pattern JAR =
      Pattern.compile(".*(zstd-jni|snappy-java|capi-embedded)-[^/]+\\.jar");

  private static final Pattern NATIVE_CODE =
      Pattern.compile(".*(zstd-jni|snappyjava)[^/]*\\.(so|a|dll|dylib)");

  /** The trimmed jars go to the directory, which must last as long as the listing. */
  void trim(PackageListing listing, Path directory) throws IOException {
    Files.createDirectories(directory);
    Set<Path> written = new HashSet<>();
    for (String path : listing.files().keySet().stream().filter(JAR.asMatchPredicate()).toList()) {
      Path trimmed = directory.resolve(Path.of(path).getFileName());
      if (written.add(trimmed)) {
        copy(
            new BufferedInputStream(listing.files().get(path).source().open()),
            new BufferedOutputStream(Files.newOutputStream(trimmed)));
      }
      listing.add(trimmed, path);
    }
  }

  private void copy(InputStream source, OutputStream target) throws IOException {
    try (ZipInputStream in = new ZipInputStream(source);
        ZipOutputStream out = new ZipOutputStream(target)) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        String name = entry.getName();
        if (isForeign(name)) {
          continue;
        }
        ZipEntry copy = new ZipEntry(name);
        copy.setTime(entry.getTime());
        out.setLevel(
            name.endsWith(".jar") ? Deflater.NO_COMPRESSION : Deflater.DEFAULT_COMPRESSION);
        out.putNextEntry(copy);
        if (JAR.matcher(name).matches()) {
          copy(CloseShieldInputStream.wrap(in), CloseShieldOutputStream.wrap(out));
        } else {
          in.transferTo(out);
        }
        out.closeEntry();
      }
    }
  }

  private boolean isForeign(String name) {
    String system = platform.isLinux() ? "linux" : "darwin|mac";
    String processor = platform.isArm() ? "aarch64" : "amd64|x86_64";
    return NATIVE_CODE.matcher(name).matches()
        && !name.matches("(?i)(.*/)?(%s)/(%s).*".formatted(system, processor));
  }
}
