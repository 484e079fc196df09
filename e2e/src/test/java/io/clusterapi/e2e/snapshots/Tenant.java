package io.clusterapi.e2e.snapshots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;

/** A user with a token and all rights in one namespace, whose Cluster is named shop. */
record Tenant(ApiClient api, String namespace) {
  static final String OPERATIONS = "operations.clusterapi.io/v1alpha1";
  static final String SNAPSHOT = "EtcdSnapshot";

  /** The gateway accepts the token from its next start. */
  static Tenant register(LocalStack local, String name, Path folder) throws IOException {
    String token = UUID.randomUUID().toString();
    Files.writeString(
        local.options().state().apiTokens(),
        "%s,%s,%s,%s%n".formatted(token, name, name, name),
        StandardOpenOption.APPEND);
    JsonNode kubeconfig = Manifests.value(Files.readString(local.kubeconfig()), Limits.DEFAULT);
    kubeconfig.withObject("/users/0").putObject("user").put("token", token);
    return new Tenant(
        ApiClient.of(
            Files.writeString(folder.resolve(name + ".kubeconfig"), kubeconfig.toString())),
        name);
  }

  void apply(String yaml) {
    Bundle.read(yaml, _ -> Optional.empty()).apply(api, _ -> {});
  }

  /**
   * @param spec the fields of the spec, as a line of YAML
   */
  void apply(String kind, String name, String spec) {
    apply(
        "apiVersion: %s\nkind: %s\nmetadata: {namespace: %s, name: %s}\nspec: {%s}"
            .formatted(OPERATIONS, kind, namespace, name, spec));
  }

  void patch(String apiVersion, String kind, String name, String yaml) {
    ObjectNode patch = (ObjectNode) Manifests.value(yaml, Limits.DEFAULT);
    assertThat(api.patch(apiVersion, kind, namespace, name, patch)).isPresent();
  }

  void begin(String name, String store) {
    apply(SNAPSHOT, name, "clusterName: shop, storeName: " + store);
  }

  /** The status of a new, verified snapshot. */
  JsonNode take(String name, String store) {
    begin(name, store);
    return awaitStatus(SNAPSHOT, name, "SnapshotVerified");
  }

  JsonNode importStored(String name, String store, String id, String outcome) {
    apply(SNAPSHOT, name, "clusterName: shop, storeName: %s, storedID: %s".formatted(store, id));
    return awaitStatus(SNAPSHOT, name, outcome);
  }

  JsonNode status(String kind, String name) {
    return api.get(OPERATIONS, kind, namespace, name).orElseThrow().path("status");
  }

  JsonNode awaitStatus(String kind, String name, String text) {
    return await(kind + " " + name + " says " + text)
        .atMost(Settings.patience())
        .until(() -> status(kind, name), status -> status.toString().contains(text));
  }

  void delete(String snapshot) {
    api.delete(OPERATIONS, SNAPSHOT, namespace, snapshot);
    await()
        .atMost(Settings.patience())
        .until(() -> api.get(OPERATIONS, SNAPSHOT, namespace, snapshot), Optional::isEmpty);
  }
}
