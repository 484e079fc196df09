package io.clusterapi.e2e.snapshots;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import io.clusterapi.local.Replica;
import io.clusterapi.model.Mapper;
import io.clusterapi.safety.BackupStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Packaged services with two replicas back up to a real S3 server, and are restored from it. */
@Tag("long")
class ScheduledS3BackupTest {
  @TempDir private Path folder;

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void replicasTakeEachBackupOnceAndTheirPlaneIsRestoredFromTheBucket() throws Exception {
    try (S3Server s3 = S3Server.start(folder.resolve("s3"), "127.0.0.1")) {
      // The services and clusterctl have different providers of cryptography.
      Path passphrase = Files.writeString(folder.resolve("passphrase"), "zwölf Boxkämpfer €\r\n");
      Map<String, String> settings = new HashMap<>(s3.backupSettings(folder));
      settings.put("capi.backup.s3.prefix", "planes/test");
      settings.put("capi.backup.passphrase-file", passphrase.toString());
      settings.put("capi.backup.every", "1M");
      settings.put("capi.backup.keep", "1");
      Path key = Files.writeString(folder.resolve("secret-access-key"), "an-outdated-key");
      Path state = Path.of("target", "scheduled-s3-" + ProcessHandle.current().pid());
      try (Stack lost =
          Stack.start(
              state,
              List.of("aws"),
              Map.of(),
              options -> options.withServiceSettings(settings).withReplicas(2))) {
        BackupDrill old = new BackupDrill(lost);
        assertThat(old.awaitProblem())
            .contains("SignatureDoesNotMatch", "capi.backup.s3.secret-access-key-file")
            .doesNotContain("spec.s3", "an-outdated-key");
        Files.writeString(key, s3.secretAccessKey());
        old.shop().apply(1, 1).awaitReady(1, 1);
        addSixMegabytes(lost);
        BackupStatus first = old.awaitNextBackup();

        List<Replica> writers = findWriters(lost);
        assertThat(writers).hasSize(1);
        old.kill(writers.getFirst());
        lost.local().startReplica(writers.getFirst());
        BackupStatus second = old.awaitNextBackup();
        assertThat(second.takenAt()).isAfterOrEqualTo(first.takenAt().plusSeconds(60));
        for (int call = 0; call < 4; call++) {
          assertThat(old.status().takenAt()).as("whichever replica is asked").isNotNull();
        }
        String object = second.location().replaceFirst("s3://[^/]+/", "");
        assertThat(
                Pattern.compile("<Key>(.*?)</Key>")
                    .matcher(s3.objects())
                    .results()
                    .map(one -> one.group(1)))
            .containsExactly(object, object + ".sha256", object.replaceFirst("[^/]+$", "revision"));
        assertThat(s3.hasUnfinishedUploads()).isFalse();

        List<String> machines = old.machines();
        old.destroy();
        Path file = folder.resolve("plane.capi");
        s3.download(object, file);
        assertThat(Files.size(file)).as("more than one part of an upload").isGreaterThan(5 << 20);
        try (Stack fresh = lost.secondPlane()) {
          new BackupDrill(fresh).restore(0, file, passphrase, machines);
        }
      }
    }
  }

  private static void addSixMegabytes(Stack stack) {
    for (int i = 0; i < 12; i++) {
      ObjectNode map =
          Mapper.json().createObjectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
      map.putObject("metadata").put("namespace", "default").put("name", "large-" + i);
      map.putObject("data").put("text", "x".repeat(500_000));
      stack.api().create(map);
    }
  }

  private static List<Replica> findWriters(Stack stack) throws IOException {
    List<Replica> writers = new ArrayList<>();
    for (Replica replica : Replica.of(Component.CONTROL_PLANE, 2)) {
      if (Files.readString(replica.log(stack.local().options().state()))
          .contains("backed up the management plane")) {
        writers.add(replica);
      }
    }
    return writers;
  }
}
