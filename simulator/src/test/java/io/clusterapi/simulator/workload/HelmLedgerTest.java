package io.clusterapi.simulator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.simulator.cloud.Ledger;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HelmLedgerTest {
  private static final String OF_HELM =
      """
      "annotations": {"meta.helm.sh/release-name": "db", "meta.helm.sh/release-namespace": "shop"}
      """;

  @TempDir Path folder;

  @Test
  void onlyTheDeletedObjectsOfAReleaseAreRecorded() {
    try (Ledger ledger = Ledger.open(folder.resolve("ledger.jsonl"), Clock.systemUTC())) {
      ObjectStore store = ObjectStore.open(folder.resolve("objects"));
      store.listen(store.revision(), new HelmLedger(ledger, "id", "c1", "region")::note);

      put(store, "kept", OF_HELM);
      store.remove(put(store, "settings", OF_HELM));
      store.remove(put(store, "foreign", "\"annotations\": {}"));
      store.remove(put(store, "derived", OF_HELM + ", \"ownerReferences\": [{\"uid\": \"a\"}]"));

      assertThat(ledger.live()).isEmpty();
      assertThat(ledger.all())
          .singleElement()
          .satisfies(entry -> {
            assertThat(entry.type()).isEqualTo("helm-object");
            assertThat(entry.name()).isEqualTo("ConfigMap shop/settings");
            assertThat(entry.tags()).isEqualTo(Map.of("cluster", "c1"));
            assertThat(entry.detail()).isEqualTo(Map.of("release", "shop/db"));
          });
    }
  }

  private static ObjectKey put(ObjectStore store, String name, String metadata) {
    ObjectKey key = ObjectKey.core("configmaps", "shop", name);
    String object =
        "{\"kind\": \"ConfigMap\", \"metadata\": {\"uid\": \"%s\", %s}}".formatted(name, metadata);
    store.put(key, Json.object(object.getBytes(StandardCharsets.UTF_8)));
    return key;
  }
}
