package io.clusterapi.clusterctl.install;

import io.clusterapi.clusterctl.kustomize.Digest;
import java.util.Comparator;
import java.util.List;

/**
 * What a release writes. Services read older formats, but not newer ones.
 *
 * @param migrations of the tables, in order, such as {@code V3 leadership}
 * @param events a digest of the event schemas
 */
public record DataFormat(List<String> migrations, String events) {

  /** The format of the services that were built with this program. */
  public static DataFormat builtIn() {
    return new DataFormat(
        BuiltIn.list("migrations").stream()
            .map(file -> file.replace(".sql", "").replaceAll("_+", " "))
            .sorted(
                Comparator.comparingInt(
                    name -> Integer.parseInt(name.substring(1, name.indexOf(' ')))))
            .toList(),
        Digest.of(BuiltIn.text("events.avdl").replaceAll("(?s)/\\*.*?\\*/|//[^\n]*|\\s", "")));
  }

  /** The migrations that are missing among the applied ones. */
  public List<String> after(List<String> applied) {
    return migrations.stream().filter(migration -> !applied.contains(migration)).toList();
  }
}
