package io.clusterapi.simulation.wiring;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The annotated classes and the settings of one service: those of its module, and of the libraries
 * on which that module depends.
 *
 * @param classes the beans, entities and mappings of settings
 * @param defaults the settings of the libraries, and above them {@code application.properties}
 */
public record Program(List<Class<?>> classes, Map<String, String> defaults) {
  private static final Pattern LIBRARY = Pattern.compile("io.clusterapi:capi-([a-z-]+):");
  private static final List<String> MARKS =
      List.of(
          "Ljakarta/enterprise/",
          "Ljakarta/inject/Singleton;",
          "Ljakarta/persistence/Entity;",
          "Lio/smallrye/config/ConfigMapping;");

  private static final Map<Path, Program> PROGRAMS = new HashMap<>();
  private static final Map<Path, List<String>> CLASSES = new HashMap<>();

  /**
   * @param service the name of its folder
   */
  public static Program of(Path project, String service) {
    return PROGRAMS.computeIfAbsent(
        project.resolve("services").resolve(service), module -> read(project, module));
  }

  private static Program read(Path project, Path service) {
    List<Path> modules = modules(project, service);
    Map<String, String> defaults = new HashMap<>();
    for (Path module : modules) {
      readSettings(module, "META-INF/microprofile-config.properties", defaults);
    }
    readSettings(service, "application.properties", defaults);
    List<String> excluded =
        List.of(defaults.getOrDefault("quarkus.arc.exclude-types", "").split(","));
    List<Class<?>> classes = new ArrayList<>();
    for (Path module : modules) {
      for (String name : CLASSES.computeIfAbsent(module, Program::findMarked)) {
        if (excluded.stream().noneMatch(pattern -> matches(pattern, name))) {
          classes.add(load(name));
        }
      }
    }
    return new Program(List.copyOf(classes), Map.copyOf(defaults));
  }

  private static boolean matches(String pattern, String name) {
    return pattern.endsWith("**")
        ? name.startsWith(pattern.replace("**", ""))
        : name.equals(pattern);
  }

  /** The folders of the project's libraries that Maven lists for a service, then its own. */
  private static List<Path> modules(Path project, Path service) {
    Stream<Path> libraries =
        LIBRARY
            .matcher(text(service.resolve("target/libraries.txt")))
            .results()
            .map(library -> project.resolve("libs").resolve(library.group(1)))
            .filter(Files::isDirectory)
            .sorted();
    return Stream.concat(libraries, Stream.of(service)).toList();
  }

  private static List<String> findMarked(Path module) {
    Path folder = module.resolve("target/classes");
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".class"))
          .filter(file -> MARKS.stream().anyMatch(text(file)::contains))
          .map(file -> folder.relativize(file).toString())
          .map(file -> file.replace('/', '.').replaceFirst("\\.class$", ""))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("Build " + module + " first.", e);
    }
  }

  private static void readSettings(Path module, String resource, Map<String, String> settings) {
    Path file = module.resolve("target/classes").resolve(resource);
    if (Files.exists(file)) {
      try (Reader reader = Files.newBufferedReader(file)) {
        Properties read = new Properties();
        read.load(reader);
        read.stringPropertyNames().forEach(key -> settings.put(key, read.getProperty(key)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name, false, Program.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(name + " is not on the class path of the simulation", e);
    }
  }
}
