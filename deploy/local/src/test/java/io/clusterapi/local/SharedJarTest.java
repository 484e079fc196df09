package io.clusterapi.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedJarTest {
  private static final Set<String> LOADED = Set.of("lib/A", "lib/B", "boot/Main", "sealed/C");

  @TempDir Path folder;

  @Test
  void holdsTheLoadedClassesOfAllPrograms() throws IOException {
    jar("common.jar", Map.of(), "lib/A.class", "a", "lib/Unused.class", "u", "lib/A.txt", "t");
    jar("own.jar", Map.of(), "lib/B.class", "b");

    assertThat(share("common.jar own.jar", "common.jar")).containsExactly("lib/A.class");
  }

  @Test
  void leavesOutAClassThatOneProgramReplaces() throws IOException {
    jar("common.jar", Map.of(), "lib/A.class", "a", "lib/B.class", "b");
    jar("transformed.jar", Map.of(), "lib/A.class", "other");

    assertThat(share("common.jar", "transformed.jar common.jar")).containsExactly("lib/B.class");
  }

  @Test
  void leavesClassesThatNeedTheirOwnJar() throws IOException {
    jar("boot.jar", Map.of(), "boot/Main.class", "m", "lib/A.class", "a");
    jar("sealed.jar", Map.of("Sealed", "true"), "sealed/C.class", "c");

    assertThat(share("boot.jar sealed.jar", "boot.jar sealed.jar")).containsExactly("lib/A.class");
  }

  private List<String> share(String first, String second) throws IOException {
    Path shared = folder.resolve("shared.jar");
    SharedJar.write(List.of(program("one", first), program("two", second)), LOADED, shared);
    try (JarFile jar = new JarFile(shared.toFile())) {
      return jar.stream().map(JarEntry::getName).toList();
    }
  }

  private ProgramJar program(String name, String classPath) throws IOException {
    return ProgramJar.read(
        jar(name + ".jar", Map.of("Main-Class", "boot.Main", "Class-Path", classPath)));
  }

  private Path jar(String name, Map<String, String> attributes, String... namesAndContents)
      throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.forEach(manifest.getMainAttributes()::putValue);
    Path file = folder.resolve(name);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(file), manifest)) {
      for (int i = 0; i < namesAndContents.length; i += 2) {
        out.putNextEntry(new JarEntry(namesAndContents[i]));
        out.write(namesAndContents[i + 1].getBytes(StandardCharsets.UTF_8));
      }
    }
    return file;
  }
}
