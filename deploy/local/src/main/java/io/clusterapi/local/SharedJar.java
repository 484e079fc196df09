package io.clusterapi.local;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipFile;

/**
 * Writes a jar of the classes that several programs have in common. A class counts only if each
 * program would load the same bytes, so the jar can go first on the class path of each.
 */
final class SharedJar {
  private SharedJar() {}

  /** The place where a program finds a class. */
  private record Source(Path jar, long checksum, boolean movable) {}

  /**
   * @param wanted names of classes, such as {@code java/lang/Object}
   */
  static void write(List<ProgramJar> programs, Set<String> wanted, Path file) throws IOException {
    Map<String, Source> common = new TreeMap<>(findClasses(programs.getFirst(), wanted));
    for (ProgramJar program : programs) {
      Map<String, Source> own = findClasses(program, common.keySet());
      // Quarkus' main class finds the program's folder by its own jar.
      String main = program.mainClass().replaceFirst("[^.]*$", "").replace('.', '/');
      common
          .entrySet()
          .removeIf(entry -> {
            Source source = own.get(entry.getKey());
            return source == null
                || !source.movable()
                || source.checksum() != entry.getValue().checksum()
                || entry.getKey().startsWith(main);
          });
    }
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(file))) {
      out.setLevel(1);
      for (Path library : common.values().stream().map(Source::jar).distinct().toList()) {
        copy(library, common, out);
      }
    }
  }

  private static void copy(Path library, Map<String, Source> classes, JarOutputStream out)
      throws IOException {
    try (JarFile jar = open(library)) {
      for (Map.Entry<String, Source> each : classes.entrySet()) {
        if (each.getValue().jar().equals(library)) {
          String name = each.getKey() + ".class";
          out.putNextEntry(new JarEntry(name));
          try (InputStream bytes = jar.getInputStream(jar.getEntry(name))) {
            bytes.transferTo(out);
          }
        }
      }
    }
  }

  private static Map<String, Source> findClasses(ProgramJar program, Set<String> wanted)
      throws IOException {
    Map<String, Source> found = new HashMap<>();
    for (Path library : program.classPath()) {
      try (JarFile jar = open(library)) {
        boolean movable = !isSealed(jar.getManifest());
        for (JarEntry entry : jar.versionedStream().toList()) {
          String file = entry.getName();
          String name = file.endsWith(".class") ? file.substring(0, file.lastIndexOf('.')) : "";
          if (wanted.contains(name)) {
            found.putIfAbsent(name, new Source(library, entry.getCrc(), movable));
          }
        }
      }
    }
    return found;
  }

  /** All classes of a sealed package must come from one jar. */
  private static boolean isSealed(Manifest manifest) {
    return manifest != null
        && (manifest.getMainAttributes().containsKey(Attributes.Name.SEALED)
            || manifest.getEntries().values().stream()
                .anyMatch(section -> section.containsKey(Attributes.Name.SEALED)));
  }

  private static JarFile open(Path library) throws IOException {
    return new JarFile(library.toFile(), false, ZipFile.OPEN_READ, Runtime.version());
  }
}
