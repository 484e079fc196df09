package io.clusterapi.clusterctl.install;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The files that the build copies into clusterctl: manifests, migrations and event schemas. */
final class BuiltIn {
  private static final String ROOT = "/release/";

  private BuiltIn() {}

  static String text(String file) {
    try (InputStream stream = find(file).openStream()) {
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The names of the files in a folder. */
  static List<String> list(String folder) {
    try {
      URL url = find(folder);
      if (url.openConnection() instanceof JarURLConnection entry) {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(entry.getJarFileURL().toURI()))) {
          return names(jar.getPath(ROOT + folder));
        }
      }
      return names(Path.of(url.toURI()));
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException("cannot list " + folder, e);
    }
  }

  private static List<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private static URL find(String path) {
    return Objects.requireNonNull(
        BuiltIn.class.getResource(ROOT + path), "the build lacks " + path);
  }
}
