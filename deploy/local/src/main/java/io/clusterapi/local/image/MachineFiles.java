package io.clusterapi.local.image;

import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import io.clusterapi.clusterctl.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects files of this machine, and the shared libraries of its programs, for one layer. */
final class MachineFiles {
  private static final Pattern LIBRARY = Pattern.compile("(?:=> |\\t)(/.*) \\(0x");

  /** The source of each path of the image. */
  private final Map<String, Path> files = new TreeMap<>();

  /** The processor of this machine, as images name it. */
  static String architecture() {
    return System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
  }

  MachineFiles addFile(Path source, String target) {
    files.put(target, source);
    return this;
  }

  /** Adds the chosen files below a folder. A link becomes a copy, and a broken link is left out. */
  MachineFiles addFolder(Path source, String target, Predicate<Path> chosen) throws IOException {
    list(source, chosen).forEach(file -> addFile(file, target + "/" + source.relativize(file)));
    return this;
  }

  static List<Path> list(Path folder, Predicate<Path> chosen) throws IOException {
    try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      return all.filter(Files::isRegularFile).filter(chosen).toList();
    }
  }

  /** Adds commands such as {@code sh} to {@code /bin}, with their libraries. */
  MachineFiles addCommands(String... names) throws IOException, InterruptedException {
    List<Path> programs = new ArrayList<>();
    for (String name : names) {
      Path program =
          Stream.of(Path.of("/bin", name), Path.of("/usr/bin", name))
              .filter(Files::isExecutable)
              .findFirst()
              .orElseThrow(
                  () -> new Failure("This machine has no /bin/" + name + ".", "Install it."));
      addFile(program, "/bin/" + name);
      programs.add(program);
    }
    return addLibraries(programs, _ -> true);
  }

  /** Adds the chosen libraries that the programs need. */
  MachineFiles addLibraries(List<Path> programs, Predicate<Path> chosen)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("ldd"));
    programs.forEach(program -> command.add(program.toString()));
    Process ldd = new ProcessBuilder(command).redirectErrorStream(true).start();
    String listed = new String(ldd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (ldd.waitFor() != 0) {
      throw new Failure("ldd cannot list the libraries of a program:\n" + listed.strip(), "");
    }
    files.putAll(placeLibraries(listed, chosen));
    return this;
  }

  /**
   * The source of each path of the image, for the output of ldd. An image has no ld.so.cache, so
   * its loader finds a library only in the default directory, which has the C library. The loader
   * itself keeps its path.
   */
  static Map<String, Path> placeLibraries(String listed, Predicate<Path> chosen) {
    Map<Path, Boolean> isSearchedFor = new LinkedHashMap<>();
    LIBRARY
        .matcher(listed)
        .results()
        .forEach(found ->
            isSearchedFor.put(Path.of(found.group(1)).normalize(), found.group().startsWith("=>")));
    Optional<Path> libc =
        isSearchedFor.keySet().stream().filter(file -> file.endsWith("libc.so.6")).findFirst();
    Map<String, Path> placed = new TreeMap<>();
    isSearchedFor.forEach((library, searched) -> {
      if (chosen.test(library)) {
        Path target =
            searched && libc.isPresent()
                ? libc.get().resolveSibling(library.getFileName())
                : library;
        placed.put(target.toString(), library);
      }
    });
    return placed;
  }

  /** Adds the named files that exist in the folder of a library that has been added. */
  MachineFiles addBeside(String library, String... names) {
    for (Path file : List.copyOf(files.values())) {
      if (file.endsWith(library)) {
        Stream.of(names)
            .map(file::resolveSibling)
            .filter(Files::exists)
            .forEach(other -> files.putIfAbsent(other.toString(), other));
      }
    }
    return this;
  }

  FileEntriesLayer.Builder toLayer(String name) {
    FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(name);
    files.forEach((target, source) ->
        layer.addEntry(
            source,
            AbsoluteUnixPath.get(target),
            FilePermissions.fromOctalString(Files.isExecutable(source) ? "755" : "644")));
    return layer;
  }
}
