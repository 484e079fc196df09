package io.clusterapi.local.upgrade;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The last upgrade of an installation. Each phase is on disk before its first step.
 *
 * @param previous the release to which a rollback returns
 * @param hasCopy whether the data was copied before the release changed
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record UpgradeRecord(String previous, boolean hasCopy, Phase phase) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** While {@code RESTORING}, the data may be a mix of two moments, so no process starts. */
  public enum Phase {
    UPGRADING,
    UPGRADED,
    RESTORING,
    ROLLING_BACK
  }

  static Optional<UpgradeRecord> read(InstallLayout layout) {
    try {
      return Files.exists(file(layout))
          ? Optional.of(JSON.readValue(file(layout).toFile(), UpgradeRecord.class))
          : Optional.empty();
    } catch (IOException e) {
      throw new Failure(
          "Cannot read %s: %s.".formatted(file(layout), PlainWords.of(e)),
          "Delete the unreadable file to continue. You then cannot roll back the last upgrade.");
    }
  }

  /** Says which command finishes an upgrade or a rollback that has not ended. */
  public static Optional<String> findUnfinished(InstallLayout layout) {
    return read(layout)
        .filter(last -> last.phase != Phase.UPGRADED)
        .map(last ->
            last.phase == Phase.UPGRADING
                ? "An upgrade has not finished. Continue it: sudo capi upgrade apply"
                : "A rollback has not finished. Continue it: sudo capi upgrade rollback");
  }

  public static void requireNoOpenRestore(InstallLayout layout) {
    if (read(layout).filter(last -> last.phase == Phase.RESTORING).isPresent()) {
      throw new Failure(findUnfinished(layout).orElseThrow(), "");
    }
  }

  UpgradeRecord in(Phase next) {
    return new UpgradeRecord(previous, hasCopy, next);
  }

  void write(Installation installation) {
    installation
        .files()
        .write(file(installation.layout()), JSON.valueToTree(this).toString(), "rw-r--r--");
    installation.files().sync(installation.layout().releases());
  }

  static Path file(InstallLayout layout) {
    return layout.releases().resolve("upgrade.json");
  }
}
