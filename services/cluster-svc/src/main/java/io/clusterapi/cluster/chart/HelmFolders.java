package io.clusterapi.cluster.chart;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The private folders of Helm: one for each call, and one with the native code for all calls. */
public final class HelmFolders implements AutoCloseable {
  static final String PREFIX = "capi-helm-";
  private static final Pattern FOLDER = Pattern.compile(PREFIX + "(\\d{1,18})-(\\d+)-\\d+");

  private final Path temporary;
  private Path library;

  public HelmFolders(Path temporary) {
    this.temporary = temporary;
  }

  Path create() throws IOException {
    deleteLeftovers();
    return Files.createTempDirectory(temporary, nameOf(ProcessHandle.current()));
  }

  /** Unpacks the native code once, since its 100 MB cost more than a small chart's installation. */
  synchronized Path unpack(URL packed) throws IOException {
    if (library == null || Files.notExists(library)) {
      close();
      Path folder = create();
      library = folder.resolve(System.mapLibraryName("helm"));
      try (InputStream in = packed.openStream()) {
        Files.copy(in, folder.resolve("draft"));
      }
      Files.move(folder.resolve("draft"), library);
    }
    return library;
  }

  @Override
  public synchronized void close() throws IOException {
    if (library != null && Files.exists(library.getParent())) {
      HelmMain.delete(library.getParent());
    }
  }

  /** Has the time of the start, since a container's process has the same id each time. */
  private static String nameOf(ProcessHandle service) {
    return PREFIX
        + service.pid()
        + "-"
        + (service.equals(ProcessHandle.current())
            ? service.info().startInstant().orElse(Instant.EPOCH).toEpochMilli() + "-"
            : "");
  }

  /** A folder stays if a service and its child are killed together. */
  private void deleteLeftovers() throws IOException {
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(temporary, PREFIX + "*")) {
      for (Path folder : folders) {
        Matcher name = FOLDER.matcher(folder.getFileName().toString());
        if (name.matches()
            && ProcessHandle.of(Long.parseLong(name.group(1)))
                .filter(owner -> name.group().startsWith(nameOf(owner)))
                .isEmpty()) {
          try {
            HelmMain.delete(folder);
          } catch (IOException | UncheckedIOException _) {
            // The folder is another user's, or another call deletes it.
          }
        }
      }
    }
  }
}
