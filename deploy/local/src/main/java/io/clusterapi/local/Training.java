package io.clusterapi.local;

import io.clusterapi.embedded.EmbeddedKafka;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Creates the class-data archives of the broker, the simulator and the services. It runs a stack
 * once, on free ports and in a temporary folder beside the user's stack.
 */
public final class Training {
  private static final Pattern DRAFT = Pattern.compile(".*\\.draft-(\\d+)");

  private Training() {}

  /**
   * Creates missing or outdated archives.
   *
   * @param sharing whether the services share one archive; otherwise each archive stands alone
   * @param work uses the running stack, so that the archives include the classes of that work; if
   *     it fails, the archives are smaller
   * @param said receives a line for each step
   * @return whether any archive was created
   */
  public static boolean run(
      Path project, boolean sharing, Consumer<LocalStack> work, Consumer<String> said) {
    Path cache = Options.cache(project);
    boolean broker = EmbeddedKafka.train(cache);
    Options options;
    Path state;
    try {
      Files.createDirectories(cache);
      state = Files.createTempDirectory(cache, "training-");
      options = Options.onFreePorts(project, state).asTraining();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write into " + cache, e);
    }
    try {
      Options ofBuilt = options.withComponents(built(options));
      if (sharing) {
        share(ofBuilt, said);
      }
      if (isDone(ofBuilt)) {
        return broker;
      }
      deleteAbandonedDrafts(cache);
      train(ofBuilt, work, said);
      List<String> without = without(ofBuilt);
      if (!without.isEmpty()) {
        said.accept(
            ("%s will start more slowly: writing its class-data archive timed out. The"
                    + " next ./capi build tries again.")
                .formatted(String.join(", ", without)));
      }
      return true;
    } finally {
      deleteTree(state);
    }
  }

  /** Whether every program of the stack has an archive of its current build. */
  public static boolean isDone(Options options) {
    return without(options).isEmpty();
  }

  /** The programs of a checkout whose archive is of an earlier build. They start slowly. */
  public static List<String> findStale(Path project) {
    Path cache = Options.cache(project);
    return Component.simulatedStack().stream()
        .filter(component -> component.role() != Component.Role.BASE)
        .map(each -> new Program(each, ProgramFiles.jar(project, each).toAbsolutePath(), cache))
        .filter(program -> program.archive().exists() && !program.isTrained())
        .map(program -> program.component().id())
        .sorted()
        .toList();
  }

  private static List<String> without(Options options) {
    return options.components().stream()
        .filter(component -> component.role() != Component.Role.BASE)
        .filter(component -> !Program.of(component, options).isTrained())
        .map(Component::id)
        .sorted()
        .toList();
  }

  // A killed training leaves up to 100 MB for each service.
  private static void deleteAbandonedDrafts(Path cache) {
    try (Stream<Path> files = Files.list(cache)) {
      for (Path file : files.toList()) {
        Matcher draft = DRAFT.matcher(file.getFileName().toString());
        if (draft.matches() && ProcessHandle.of(Long.parseLong(draft.group(1))).isEmpty()) {
          Files.deleteIfExists(file);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot clean up " + cache, e);
    }
  }

  /**
   * Writes the shared archive unless it matches the current builds. A trial start lists the
   * classes.
   */
  private static void share(Options options, Consumer<String> said) {
    List<Program> programs =
        options.components().stream()
            .filter(each -> each.role() == Component.Role.SERVICE && each != Component.GATEWAY)
            .map(service -> Program.of(service, options))
            .toList();
    if (programs.stream().allMatch(Program::sharesClasses)) {
      return;
    }
    SharedArchive shared = new SharedArchive(options.cache());
    Path classList = options.state().root().resolve("classes.txt");
    Path log = options.cache().resolve("shared.log");
    Options servers =
        options.withComponents(Set.of(Component.KAFKA, Component.POSTGRES)).withTraining(false);
    try {
      shared.forget();
      try (LocalStack stack = LocalStack.start(servers)) {
        stack.listClasses(programs.getFirst().component(), classList);
      }
      if (!shared.write(programs, classList, log)) {
        said.accept(
            "No shared class-data archive was created, so the services need more memory. See "
                + log);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write into " + options.cache(), e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static void train(Options options, Consumer<LocalStack> work, Consumer<String> said) {
    try (LocalStack stack = LocalStack.start(options)) {
      try {
        work.accept(stack);
      } catch (RuntimeException e) {
        said.accept(
            ("The trial run that creates the class-data archives failed: %s."
                    + " The archives will still speed up startup, but not the services' first operations. See %s")
                .formatted(e.getMessage(), keepLogs(options)));
      }
    }
  }

  /** Moves the stack's logs out of its temporary folder. */
  private static Path keepLogs(Options options) {
    Path kept = options.cache().resolve("failed-training");
    try {
      if (Files.exists(kept)) {
        deleteTree(kept);
      }
      return Files.move(options.state().logs(), kept);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + kept, e);
    }
  }

  private static Set<Component> built(Options options) {
    Set<Component> built = new TreeSet<>(List.of(Component.KAFKA, Component.POSTGRES));
    for (Component component : Component.simulatedStack()) {
      if (component.role() != Component.Role.BASE
          && Files.isRegularFile(Program.of(component, options).jar())) {
        built.add(component);
      }
    }
    return built;
  }

  private static void deleteTree(Path folder) {
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot delete " + folder, e);
    }
  }
}
