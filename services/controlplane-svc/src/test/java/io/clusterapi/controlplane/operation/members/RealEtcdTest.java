package io.clusterapi.controlplane.operation.members;

import static io.clusterapi.controlplane.operation.members.RealEtcd.NODES;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.model.Mapper;
import io.clusterapi.workload.etcd.Etcd;
import io.clusterapi.workload.etcd.SnapshotStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots, defragmentation and alarms against etcd itself. */
@Tag("ci")
class RealEtcdTest {

  @TempDir Path folder;
  private RealEtcd real;
  private Etcd etcd;

  @BeforeEach
  void start() throws IOException {
    real = new RealEtcd(folder);
    etcd = real.start();
  }

  @AfterEach
  void stop() {
    real.close();
  }

  @Test
  void aFullEtcdGivesASnapshotAndIsCuredOnlyOnceItsKeysFit() throws Exception {
    fill(() -> "/big/" + UUID.randomUUID());
    try (SnapshotStream snapshot = etcd.snapshot(NODES)) {
      Files.copy(snapshot, folder.resolve("snapshot.db"));
      assertThat(snapshot.revision()).isGreaterThan(1);
    }
    Process restore =
        real.command(
                List.of("etcdutl", "snapshot", "restore", "snapshot.db", "--data-dir=restored"))
            .start();
    String output = new String(restore.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(restore.waitFor()).as(output).isZero();

    assertThatThrownBy(() -> cure(1 << 20)).hasMessageContaining("its quota is 1 MiB");
    assertThat(ObserveEtcd.observe(etcd, new Request(request("")))).contains("NOSPACE");

    real.etcdctl("del", "--prefix", "/big/");
    cure(RealEtcd.QUOTA);

    assertThat(etcd.databases(NODES).values()).hasSize(3).allMatch(one -> one.size() < 1 << 20);
    assertThat(real.etcdctl("put", "key")).startsWith("OK");
  }

  @Test
  void aDeadMemberStopsAScheduleButNotTheCure() throws IOException {
    fill(() -> "key");
    etcd.compact("cp2");
    DefragmentEtcdMember.run(etcd, new Request(request("cp2")));
    assertThat(etcd.databases(NODES).get("cp2").size()).isLessThan(1 << 20);

    etcd.moveLeader(NODES, etcd.view(NODES).member("cp1").orElseThrow().id());
    real.kill("cp3");
    assertThatThrownBy(() -> DefragmentEtcdMember.run(etcd, new Request(request("cp1"))))
        .hasMessageContaining("cp3");

    cure(RealEtcd.QUOTA);
    assertThat(real.etcdctl("put", "key")).startsWith("OK");
  }

  private void fill(Supplier<String> key) {
    await()
        .until(
            () -> real.etcdctl("put", key.get()),
            answer -> answer.contains("database space exceeded"));
    await().until(() -> !etcd.view(NODES).alarms().isEmpty());
  }

  private void cure(long quota) {
    for (String node : NODES) {
      ObjectNode request = request(node).put("forAlarm", true);
      DefragmentEtcdMember.run(
          etcd, new Request(node.equals("cp3") ? request.put("quota", quota) : request));
    }
  }

  private static ObjectNode request(String member) {
    ObjectNode request = Mapper.json().createObjectNode().put("member", member);
    NODES.forEach(request.putArray("nodes")::add);
    return request;
  }
}
