package io.clusterapi.local.upgrade;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.install.DataFormat;
import io.clusterapi.clusterctl.install.Text;
import io.clusterapi.embedded.StartException;
import io.clusterapi.local.Component;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackListener;
import io.clusterapi.local.StackRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Brings the data of a local stack to this build, with a way back.
 *
 * @param version of this build
 * @param format the data format of this build
 * @param out gets each line of the output
 */
public record LocalUpgrade(
    Options options, String version, DataFormat format, Consumer<String> out) {
  private static final String STOP =
      "1. Stop the stack, so that no old service meets a newer event";
  private static final String COPY =
      "2. Copy the data of Kafka and PostgreSQL to " + Backup.NAME + "/";
  private static final String START = "3. Start the new services, which migrate their tables";
  private static final String RESTORED =
      "The data is as before the upgrade. Start the earlier version: ./capi up";
  private static final String ROW = "%-17s %-7s %s";

  /** Prints the changes that {@link #apply} would make. */
  public void plan() {
    describe();
    out.accept("Steps:");
    Stream.of(STOP, COPY, START).forEach(step -> out.accept("  " + step));
    out.accept("To upgrade: ./capi upgrade apply");
  }

  /**
   * @param start starts the stack, and leaves no process when it fails
   */
  public void apply(Runnable start) throws IOException {
    describe();
    out.accept(STOP);
    stopped(() -> {});
    out.accept(COPY);
    if (backup()
        .contents()
        .filter(made -> made.version().equals(version) && made.format().equals(format))
        .isPresent()) {
      // The data may be half migrated by now.
      out.accept("   The copy from the first run of this upgrade stays.");
    } else {
      Backup.Contents contents = new Backup.Contents(version, format, StoredData.read(options));
      stopped(() -> backup().make(contents));
    }
    out.accept(START);
    try {
      start.run();
    } catch (StartException e) {
      throw new Failure(
          e.getMessage(),
          "Remove the cause and go on: ./capi upgrade apply\nOr go back: ./capi upgrade rollback");
    }
    out.accept("The stack runs v" + version + ". To go back: ./capi upgrade rollback");
  }

  /**
   * Stops the stack and restores the data from before the upgrade.
   *
   * @param force whether also when Clusters or Machines have come or gone since
   */
  public void rollBack(boolean force) throws IOException {
    StoredData before =
        backup()
            .contents()
            .orElseThrow(
                () ->
                    Text.failure(
                        "There is no copy of the data from before an upgrade.",
                        "Only ./capi upgrade apply makes one."))
            .data();
    if (!force && !backup().isHalfRestored()) {
      if (!new StackRecords(options.state()).running().isEmpty()) {
        refuseToForget(before);
        stopped(() -> {});
      }
      refuseToForget(before);
    }
    stopped(backup()::restore);
    out.accept("The stack is stopped. The newer data is in " + Backup.REPLACED + "/.");
    out.accept(RESTORED);
    out.accept("With real clouds, add --cloud real: versions before 0.7 do not remember it.");
  }

  private void refuseToForget(StoredData before) {
    List<String> changed = StoredData.read(options).differences(before);
    if (!changed.isEmpty()) {
      throw Text.failure(
          "The old data no longer matches the clouds. Made or deleted since the upgrade: "
              + Text.some(changed)
              + ".",
          "Stay with this version. Or add --force, and remove from the clouds yourself what the old data does not know.");
    }
  }

  private void describe() {
    if (backup().isHalfRestored()) {
      throw Text.failure("A rollback was interrupted.", "Finish it first: ./capi upgrade rollback");
    }
    if (!Files.isDirectory(options.state().data(Component.POSTGRES))) {
      throw Text.failure(
          "There is no data to upgrade in\n  " + options.state().root(),
          "Name the state folder of the earlier version in CAPI_LOCAL_STATE.");
    }
    StoredData data = StoredData.read(options);
    data.migrations()
        .forEach(
            (service, applied) -> {
              if (!format.migrations().containsAll(applied)) {
                throw Text.failure(
                    "The tables of %s are at %s, which v%s does not know."
                        .formatted(service, last(applied), version),
                    "Use the newer version, or go back with ./capi upgrade rollback.");
              }
            });
    out.accept(
        "Upgrade to v%s (Clusters: %d, Machines: %d)"
            .formatted(version, data.count("Cluster"), data.count("Machine")));
    out.accept("");
    out.accept(ROW.formatted("NAME", "TABLES", "MIGRATIONS TO APPLY"));
    data.migrations()
        .forEach(
            (service, applied) -> {
              List<String> missing = format.after(applied);
              out.accept(
                  ROW.formatted(
                      service,
                      last(applied),
                      missing.isEmpty() ? "none" : String.join(", ", missing)));
            });
    out.accept("");
  }

  private static String last(List<String> migrations) {
    return migrations.isEmpty() ? "-" : migrations.get(migrations.size() - 1).split(" ")[0];
  }

  /** Stops the stack, and lets no other command start it until the work is done. */
  private void stopped(FileWork work) throws IOException {
    StackRecords records = new StackRecords(options.state());
    try (StackRecords.Lock lock = records.lock()) {
      records.stopAll(StackListener.NONE);
      work.run();
    }
  }

  private Backup backup() {
    return new Backup(options.state());
  }

  private interface FileWork {
    void run() throws IOException;
  }
}
