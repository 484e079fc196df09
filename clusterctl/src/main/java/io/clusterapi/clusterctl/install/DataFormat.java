package io.clusterapi.clusterctl.install;

import io.clusterapi.clusterctl.kustomize.Digest;
import io.clusterapi.model.feature.Features;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The format of a release's tables and events, which decides the releases that can run beside it
 * (ADR 0050).
 *
 * @param migrations of the tables, in order, such as {@code V3 leadership}
 * @param events a digest of the event schemas
 * @param featureLevel the newest level that it knows; 0 for releases 0.1 and 0.2, which read
 *     nothing that is newer than they are
 * @param oldestBuild the migration that a release must know to run on these tables
 */
public record DataFormat(
    List<String> migrations, String events, int featureLevel, int oldestBuild) {

  /** The statement by which a migration names the oldest build. */
  private static final Pattern OLDEST_BUILD =
      Pattern.compile("(?:set oldest_build =|\\(oldest_build, feature_level\\) select) (\\d+)");

  /** The format of a release without feature levels. */
  public DataFormat(List<String> migrations, String events) {
    this(migrations, events, 0, 0);
  }

  /** The format of the services that were built with this program. */
  public static DataFormat builtIn() {
    List<String> files = BuiltIn.list("migrations");
    return new DataFormat(
        files.stream()
            .map(file -> file.replace(".sql", "").replaceAll("_+", " "))
            .sorted(Comparator.comparingInt(DataFormat::parseVersion))
            .toList(),
        Digest.of(BuiltIn.text("events.avdl").replaceAll("(?s)/\\*.*?\\*/|//[^\n]*|\\s", "")),
        Features.BUILT_IN.newestLevel(),
        files.stream()
            .flatMap(file -> OLDEST_BUILD.matcher(BuiltIn.text("migrations/" + file)).results())
            .mapToInt(match -> Integer.parseInt(match.group(1)))
            .max()
            .orElseThrow());
  }

  /** The migrations that are missing among the applied ones. */
  public List<String> after(List<String> applied) {
    return migrations.stream().filter(migration -> !applied.contains(migration)).toList();
  }

  /** Whether services of both formats may run at the same time, and each on the other's data. */
  public boolean runsBeside(DataFormat other) {
    return acceptsTablesOf(other) && other.acceptsTablesOf(this);
  }

  private boolean acceptsTablesOf(DataFormat writer) {
    return featureLevel > 0 && parseVersion(migrations.getLast()) >= writer.oldestBuild;
  }

  private static int parseVersion(String migration) {
    return Integer.parseInt(migration.substring(1, migration.indexOf(' ')));
  }
}
