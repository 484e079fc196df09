package io.clusterapi.local.install;

import io.clusterapi.archive.ArchiveCipher;
import io.clusterapi.local.settings.SettingsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Checks the destination of scheduled backups, and creates their default passphrase. */
public final class BackupSetup implements InstallStep {
  private static final String DIRECTORY = "capi.backup.directory";
  private static final String BUCKET = "capi.backup.s3.bucket";
  private static final String PASSPHRASE = "capi.backup.passphrase-file";
  private static final List<String> BUCKET_NEEDS =
      List.of(
          BUCKET,
          "capi.backup.s3.endpoint",
          "capi.backup.s3.access-key-id-file",
          "capi.backup.s3.secret-access-key-file");

  @Override
  public void check(InstallPlan plan, Preflight preflight) {
    Optional<String> ofBucket = findKey(plan, "capi.backup.s3.");
    if (ofBucket.isPresent()) {
      BUCKET_NEEDS.stream()
          .filter(key -> plan.setting(key).isEmpty())
          .forEach(key ->
              preflight.problem(
                  "%s also needs %s. Add the missing setting.".formatted(ofBucket.get(), key)));
      if (plan.setting(BUCKET).isPresent() && plan.setting(DIRECTORY).isPresent()) {
        preflight.problem(
            "%s and %s are both set, but backups can have only one destination. Remove one of the settings."
                .formatted(DIRECTORY, BUCKET));
      }
    } else if (plan.setting(DIRECTORY).isEmpty()) {
      preflight.warning(
          "Scheduled backups are disabled, because the setting %s has no value."
              .formatted(DIRECTORY));
      findKey(plan, "capi.backup.")
          .ifPresent(key ->
              preflight.problem(
                  "%s is set, but backups are disabled. Remove that setting, or enable backups by setting %s."
                      .formatted(key, DIRECTORY)));
    }
    plan.setting(PASSPHRASE)
        .map(Path::of)
        .filter(Files::isRegularFile)
        .filter(file ->
            SettingsFile.read(file).text().lines().findFirst().orElse("").length()
                < ArchiveCipher.SHORTEST_PASSPHRASE)
        .ifPresent(file ->
            preflight.problem(
                "%s is set to %s, whose first line is too short for a passphrase. Use at least %d characters."
                    .formatted(PASSPHRASE, file, ArchiveCipher.SHORTEST_PASSPHRASE)));
  }

  @Override
  public void configure(InstallPlan plan) {
    Path file = plan.layout().backupPassphrase();
    if (plan.setting(PASSPHRASE).equals(Optional.of(file.toString())) && !Files.exists(file)) {
      byte[] random = new byte[24];
      new SecureRandom().nextBytes(random);
      plan.installation().files().write(file, HexFormat.of().formatHex(random) + "\n", "rw-r-----");
    }
  }

  @Override
  public List<String> nextSteps(InstallPlan plan) {
    return plan.setting(DIRECTORY)
        .or(() -> plan.setting(BUCKET).map(bucket -> "s3://" + bucket))
        .map(place ->
            List.of(
                "Backups         " + place,
                ("                Copy %s to a safe place. Backups cannot be decrypted"
                        + " without it.")
                    .formatted(plan.setting(PASSPHRASE).orElseThrow())))
        .orElse(List.of());
  }

  private static Optional<String> findKey(InstallPlan plan, String prefix) {
    return plan.settings().values().keySet().stream()
        .filter(key -> key.startsWith(prefix) && plan.setting(key).isPresent())
        .findFirst();
  }
}
