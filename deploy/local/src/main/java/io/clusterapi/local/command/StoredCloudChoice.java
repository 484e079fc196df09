package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.install.Text;
import io.clusterapi.local.Component;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.upgrade.CloudOwner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps a state directory on the clouds that have its clusters. */
final class StoredCloudChoice {
  private static final Pattern UID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private final StateFolder state;
  private final Supplier<List<CloudOwner>> database;

  /**
   * @param database is only asked for a switch, or if nothing is stored
   */
  StoredCloudChoice(StateFolder state, Supplier<List<CloudOwner>> database) {
    this.state = state;
    this.database = database;
  }

  static StoredCloudChoice of(Options options) {
    return new StoredCloudChoice(options.state(), () -> CloudOwner.readAll(options));
  }

  /** These options with the providers and clouds of the state directory's last start. */
  static Options asLastStarted(Options options) {
    StoredCloudChoice stored = of(options);
    try {
      return stored
          .read()
          .or(stored::ofProcesses)
          .orElse(CloudChoice.sim)
          .on(options.withRememberedProviders());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + stored.file(), e);
    }
  }

  /**
   * Chooses and stores the clouds for a command that leaves running processes as they are.
   *
   * @param asked the value of {@code --cloud}; null without it
   * @param implied the only clouds that the command uses without that flag; null for any
   */
  CloudChoice forStart(CloudChoice asked, CloudChoice implied) throws IOException {
    Optional<CloudChoice> running =
        new StackRecords(state).running().isEmpty()
            ? Optional.empty()
            : read().or(this::ofProcesses);
    CloudChoice chosen = choose(asked, implied);
    if (running.isPresent() && running.get() != chosen) {
      throw new Failure(
          "The local management plane is running with %s clouds."
              .formatted(running.get().adjective()),
          "Use --cloud %s, or stop the management plane first: ./capi down"
              .formatted(running.get()));
    }
    return store(chosen);
  }

  /** The same for a command that restarts all processes. */
  CloudChoice forRestart(CloudChoice asked) throws IOException {
    return store(choose(asked, null));
  }

  /** Rejects clouds that do not have the stored clusters. It stores nothing. */
  void check(CloudChoice asked) throws IOException {
    choose(asked, null);
  }

  private CloudChoice choose(CloudChoice asked, CloudChoice implied) throws IOException {
    if (Files.isRegularFile(file().getParent())) {
      throw Text.failure(
          "The state directory %s can no longer be used, because capi install imported its data."
              .formatted(state.root()),
          "The data now belongs to this server's installation."
              + " To see the installation's status: sudo capi status");
    }
    Optional<CloudChoice> wanted = Optional.ofNullable(asked == null ? implied : asked);
    Optional<CloudChoice> stored = read();
    if (stored.isPresent() && (wanted.isEmpty() || wanted.equals(stored))) {
      return stored.get();
    }
    Optional<CloudChoice> last = ofProcesses();
    List<CloudOwner> owners = database.get();
    if (owners.isEmpty()) {
      return wanted.or(() -> last).orElse(CloudChoice.sim);
    }
    String clusters =
        Text.some(owners.stream().map(CloudOwner::cluster).distinct().sorted().toList());
    CloudChoice actual =
        (stored.isPresent() ? stored : infer(owners, last, asked))
            .orElseThrow(() ->
                Text.failure(
                    "The state directory does not record whether these clusters are real or simulated: "
                        + clusters
                        + ".",
                    "Add --cloud real or --cloud sim. Later commands remember your choice."));
    if (wanted.isPresent() && wanted.get() != actual) {
      throw Text.failure(
          "The state directory has clusters in %s clouds: %s."
              .formatted(actual.adjective(), clusters),
          ("Use --cloud %s. To switch to %s clouds, delete the existing clusters first, or set"
                  + " CAPI_LOCAL_STATE to another directory.")
              .formatted(actual, wanted.get().adjective()));
    }
    return actual;
  }

  /**
   * For a directory of release 0.6 or earlier. The simulator's data alone proves nothing, since a
   * rehearsal leaves it too.
   */
  private Optional<CloudChoice> infer(
      List<CloudOwner> owners, Optional<CloudChoice> last, CloudChoice asked) throws IOException {
    if (Files.notExists(state.data(Component.SIMULATOR))) {
      return Optional.of(CloudChoice.real);
    }
    Set<String> simulated =
        findInLedger(owners.stream().map(CloudOwner::mark).collect(Collectors.toSet()));
    List<String> instances =
        owners.stream().filter(CloudOwner::hasInstance).map(CloudOwner::mark).toList();
    if (simulated.containsAll(instances)) {
      long clusters = owners.stream().map(CloudOwner::cluster).distinct().count();
      long shown =
          owners.stream()
              .filter(owner -> simulated.contains(owner.mark()))
              .map(CloudOwner::cluster)
              .distinct()
              .count();
      return shown == clusters
          ? Optional.of(CloudChoice.sim)
          : Optional.ofNullable(asked).or(() -> last);
    }
    // The instances may also be another simulator's, so only a user starts calls to real clouds.
    return Optional.ofNullable(asked)
        .or(() -> last.filter(CloudChoice.real::equals))
        .map(choice -> simulated.isEmpty() ? CloudChoice.real : choice);
  }

  private Set<String> findInLedger(Set<String> marks) throws IOException {
    Path ledger = state.data(Component.SIMULATOR).resolve("ledger.jsonl");
    if (Files.notExists(ledger)) {
      return Set.of();
    }
    // This charset also reads a line that a power cut has torn.
    try (Stream<String> lines = Files.lines(ledger, StandardCharsets.ISO_8859_1)) {
      return lines
          .flatMap(line -> UID.matcher(line).results())
          .map(MatchResult::group)
          .filter(marks::contains)
          .collect(Collectors.toSet());
    }
  }

  /** The clouds of a stack that runs, or that has ended without {@code ./capi down}. */
  private Optional<CloudChoice> ofProcesses() {
    Set<Component> recorded = new StackRecords(state).recorded();
    return Optional.of(recorded.contains(Component.SIMULATOR) ? CloudChoice.sim : CloudChoice.real)
        .filter(_ -> recorded.contains(Component.GATEWAY));
  }

  private Optional<CloudChoice> read() throws IOException {
    String text =
        Files.exists(file()) ? Files.readString(file(), StandardCharsets.ISO_8859_1).strip() : "";
    return Stream.of(CloudChoice.values()).filter(choice -> choice.name().equals(text)).findFirst();
  }

  /** The choice is on disk before a provider starts. */
  private CloudChoice store(CloudChoice choice) throws IOException {
    if (!read().equals(Optional.of(choice))) {
      Files.createDirectories(file().getParent());
      Files.writeString(
          file(),
          choice + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.SYNC);
    }
    return choice;
  }

  private Path file() {
    return state.cloudChoice();
  }
}
