package io.clusterapi.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/**
 * The manifest of a runnable jar, as {@code java -jar} reads it.
 *
 * @param classPath the jar and its libraries, in the order of the search for a class
 * @param opens JVM options that open packages of the JDK to the program
 */
record ProgramJar(String mainClass, List<Path> classPath, List<String> opens) {

  static ProgramJar read(Path jar) {
    try (JarFile file = new JarFile(jar.toFile())) {
      Attributes manifest = file.getManifest().getMainAttributes();
      List<Path> classPath = new ArrayList<>(List.of(jar));
      for (String library : words(manifest, "Class-Path")) {
        classPath.add(Path.of(jar.toUri().resolve(library)));
      }
      return new ProgramJar(
          manifest.getValue(Attributes.Name.MAIN_CLASS),
          classPath,
          words(manifest, "Add-Opens").stream()
              .map(name -> "--add-opens=" + name + "=ALL-UNNAMED")
              .toList());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + jar, e);
    }
  }

  private static List<String> words(Attributes manifest, String name) {
    String value = manifest.getValue(name);
    return value == null || value.isBlank() ? List.of() : List.of(value.strip().split("\\s+"));
  }
}
