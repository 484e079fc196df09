package io.clusterapi.local;

import io.clusterapi.embedded.ClassDataArchive;
import io.clusterapi.embedded.JavaCommand;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The class-data archive of the classes that all services with a database load. Their processes
 * share its pages, and the archive of each service holds only the rest.
 *
 * @param cache the folder with the archives
 */
record SharedArchive(Path cache) {
  private static final String EDITION = "edition";

  /** The jar with the archive's classes, which goes first on the class path. */
  Path jar() {
    return sibling(".jar");
  }

  ClassDataArchive archive() {
    return ClassDataArchive.in(cache, "shared");
  }

  /** A word that changes with the archive; empty if the archive is not of the program's build. */
  Optional<String> findEdition(Program program) {
    Properties members = new Properties();
    try (Reader reader = Files.newBufferedReader(sibling(".properties"))) {
      members.load(reader);
      String noted = members.getProperty(program.component().id());
      return noted != null && archive().exists() && noted.equals(program.fingerprintJars())
          ? Optional.of(members.getProperty(EDITION))
          : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** From now on no program starts with this archive. */
  void forget() throws IOException {
    Files.deleteIfExists(sibling(".properties"));
  }

  /**
   * Writes the archive. Running processes keep the files that they have open.
   *
   * @param classList the classes that one of the programs has loaded, as its JVM listed them
   * @return false if this JVM cannot write it; its words are in the log
   */
  boolean write(List<Program> programs, Path classList, Path log)
      throws IOException, InterruptedException {
    List<ProgramJar> jars = programs.stream().map(each -> ProgramJar.read(each.jar())).toList();
    Files.deleteIfExists(jar());
    Files.deleteIfExists(archive().file());
    SharedJar.write(jars, readNames(classList), jar());
    List<String> command = new ArrayList<>(List.of(JavaCommand.program()));
    command.addAll(JvmOptions.SERVICE);
    command.addAll(jars.getFirst().opens());
    command.addAll(
        List.of(
            "-Xmx512m",
            "-Xshare:dump",
            "-XX:SharedClassListFile=" + classList,
            "-XX:SharedArchiveFile=" + archive().file(),
            "-cp",
            jar().toString()));
    Process dump =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      if (dump.waitFor() != 0) {
        return false;
      }
    } finally {
      dump.destroy();
    }
    noteMembers(programs);
    return true;
  }

  private void noteMembers(List<Program> programs) throws IOException {
    Properties members = new Properties();
    members.put(EDITION, UUID.randomUUID().toString());
    for (Program program : programs) {
      members.put(program.component().id(), program.fingerprintJars());
    }
    Path draft = sibling(".properties.new");
    try (Writer writer = Files.newBufferedWriter(draft)) {
      members.store(writer, "The builds whose classes the shared archive holds");
    }
    Files.move(draft, sibling(".properties"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static Set<String> readNames(Path classList) throws IOException {
    try (Stream<String> lines = Files.lines(classList)) {
      return lines.map(line -> line.split(" ", 2)[0]).collect(Collectors.toSet());
    }
  }

  private Path sibling(String ending) {
    Path file = archive().file();
    return file.resolveSibling(file.getFileName().toString().replace(".jsa", ending));
  }
}
