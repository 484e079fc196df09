package io.clusterapi.embedded;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The broker's program: Kafka's jars, which travel inside this module, and our own classes,
 * unpacked as jars because class-data archives accept nothing else on a class path.
 */
final class KafkaProgram {
  static final String MAIN = "io.clusterapi.embedded.broker.BrokerProcess";
  private static final String LIBRARY = "kafka-lib/";
  private static final String MAIN_FILE = MAIN.replace('.', '/') + ".class";

  /** One class of each package that the broker's JVM needs. */
  private static final List<String> OWN_PACKAGES =
      List.of(
          MAIN_FILE,
          "io/clusterapi/certificates/Pem.class",
          "io/clusterapi/failure/PlainWords.class",
          "io/clusterapi/text/TextFiles.class");

  private KafkaProgram() {}

  /** The folder with the jars, unpacked when it is not there yet. */
  static Path unpacked(Path cache) {
    try {
      TreeMap<String, Source> sources = sources();
      CRC32 digest = new CRC32();
      sources.forEach((name, source) ->
          digest.update((name + source.size + ";").getBytes(StandardCharsets.UTF_8)));
      Map<String, byte[]> own = ownClasses();
      own.values().forEach(digest::update);
      return CacheFolder.filled(
          cache,
          "kafka-%08x".formatted(digest.getValue()),
          folder -> {
            for (var source : sources.entrySet()) {
              try (InputStream in = source.getValue().open()) {
                Files.copy(in, folder.resolve(source.getKey()));
              }
            }
            writeMainJar(folder.resolve("broker.jar"), own);
          });
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Cannot read the Kafka JAR files that are bundled with this program", e);
    }
  }

  /** The class path; the order is that of the names, for the archive depends on it. */
  static String classPath(Path unpacked) {
    try (Stream<Path> jars = Files.list(unpacked)) {
      return jars.filter(path -> path.toString().endsWith(".jar"))
          .sorted()
          .map(Path::toString)
          .collect(Collectors.joining(File.pathSeparator));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + unpacked, e);
    }
  }

  private record Source(long size, Opener opener) {
    InputStream open() throws IOException {
      return opener.open();
    }
  }

  @FunctionalInterface
  private interface Opener {
    InputStream open() throws IOException;
  }

  private static TreeMap<String, Source> sources() throws IOException {
    TreeMap<String, Source> sources = new TreeMap<>();
    URL main = locate(MAIN_FILE);
    if (main.getProtocol().equals("jar")) {
      JarURLConnection connection = (JarURLConnection) main.openConnection();
      URL jar = connection.getJarFileURL();
      try (JarFile file = new JarFile(new File(toUri(jar)))) {
        for (JarEntry entry : Collections.list(file.entries())) {
          if (entry.getName().startsWith(LIBRARY) && entry.getName().endsWith(".jar")) {
            URL nested = new URL("jar:" + jar + "!/" + entry.getName());
            sources.put(
                entry.getName().substring(LIBRARY.length()),
                new Source(entry.getSize(), nested::openStream));
          }
        }
      }
    } else {
      Path classes = Path.of(toUri(main));
      for (int level = 0; level < MAIN_FILE.split("/").length; level++) {
        classes = classes.getParent();
      }
      try (Stream<Path> jars = Files.list(classes.resolve(LIBRARY))) {
        for (Path jar : jars.toList()) {
          sources.put(
              jar.getFileName().toString(),
              new Source(Files.size(jar), () -> Files.newInputStream(jar)));
        }
      }
    }
    if (sources.isEmpty()) {
      throw new IOException(
          "no Kafka JAR file was found in the directory "
              + LIBRARY
              + " of the class path entry that contains "
              + main);
    }
    return sources;
  }

  private static void writeMainJar(Path jar, Map<String, byte[]> classes) throws IOException {
    try (OutputStream out = Files.newOutputStream(jar);
        JarOutputStream entries = new JarOutputStream(out)) {
      for (var file : classes.entrySet()) {
        entries.putNextEntry(new JarEntry(file.getKey()));
        entries.write(file.getValue());
        entries.closeEntry();
      }
    }
  }

  private static Map<String, byte[]> ownClasses() throws IOException {
    Map<String, byte[]> classes = new TreeMap<>();
    for (String member : OWN_PACKAGES) {
      URL url = locate(member);
      String name = member.substring(0, member.lastIndexOf('/') + 1);
      if (url.getProtocol().equals("jar")) {
        URL jar = ((JarURLConnection) url.openConnection()).getJarFileURL();
        try (FileSystem content = FileSystems.newFileSystem(Path.of(toUri(jar)))) {
          readPackage(content.getPath(name), name, classes);
        }
      } else {
        readPackage(Path.of(toUri(url)).getParent(), name, classes);
      }
    }
    return classes;
  }

  private static void readPackage(Path directory, String name, Map<String, byte[]> classes)
      throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.class")) {
      for (Path file : files) {
        classes.put(name + file.getFileName(), Files.readAllBytes(file));
      }
    }
  }

  private static URL locate(String classFile) throws IOException {
    // Finds the class by name, because loading it may need Kafka's classes in this JVM.
    URL url = KafkaProgram.class.getClassLoader().getResource(classFile);
    if (url == null) {
      throw new IOException(classFile + " is not on the class path");
    }
    return url;
  }

  private static URI toUri(URL url) throws IOException {
    try {
      return url.toURI();
    } catch (URISyntaxException e) {
      throw new IOException("Not a file URL: " + url, e);
    }
  }

  /** Names of the jars this program carries, for its test. */
  static List<String> jarNames() throws IOException {
    return List.copyOf(sources().keySet());
  }
}
