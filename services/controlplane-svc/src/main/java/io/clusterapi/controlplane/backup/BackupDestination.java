package io.clusterapi.controlplane.backup;

import io.clusterapi.certificates.PemException;
import io.clusterapi.controlplane.storage.FolderStore;
import io.clusterapi.controlplane.storage.ObjectStore;
import io.clusterapi.controlplane.storage.S3Connection;
import io.clusterapi.controlplane.storage.S3Requests;
import io.clusterapi.controlplane.storage.S3Store;
import io.clusterapi.http.outbound.OutboundSettings;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;

/** Opens the directory or the bucket of the settings. No object of the API has a say in it. */
record BackupDestination(BackupSettings settings, Vertx vertx)
    implements BackupRepository.Destination {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(60);

  @Override
  public ObjectStore open() throws IOException {
    if (settings.bucket().isPresent()) {
      return connect(settings.bucket().get());
    }
    Path directory = settings.directory().orElseThrow();
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    return new FolderStore(directory);
  }

  private ObjectStore connect(BackupSettings.Bucket bucket) {
    S3Requests requests =
        new S3Requests(bucket.address(), bucket.keyId().word(), bucket.secretKey().word());
    try {
      return new S3Store(
          new S3Connection(
              vertx,
              OutboundSettings.current().forS3(),
              bucket.ca().map(FileSetting::text),
              _ -> true,
              CALL_TIMEOUT),
          requests,
          Optional.ofNullable(bucket.address().prefix));
    } catch (PemException _) {
      throw bucket.ca().orElseThrow().failure("must contain PEM certificates");
    }
  }
}
