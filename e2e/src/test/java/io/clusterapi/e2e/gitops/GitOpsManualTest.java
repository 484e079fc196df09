package io.clusterapi.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The credentials of docs/guide/gitops.md permit the requests of Flux and Argo CD. */
@Tag("ci")
@Simulated
class GitOpsManualTest {
  private static final String NAMESPACE = "team-a";
  private final Stack stack;
  private final String manual;
  @TempDir Path folder;

  GitOpsManualTest(Stack stack) throws IOException {
    this.stack = stack;
    this.manual = Files.readString(Settings.root().resolve("docs/guide/gitops.md"));
  }

  @Test
  void fluxAppliesAFlavorWithoutDriftAndWithoutTheClustersKeys() throws IOException {
    ApiClient flux = connect(printSecret("flux").at("/stringData/value").asText());
    Manifests.read(find("(?s)```yaml\n(apiVersion: rbac.*?)```"), Limits.DEFAULT)
        .forEach(object -> stack.api().apply(object.tree()));
    for (ObjectNode object :
        new Recipe("vsphere", NAMESPACE, "demo", Recipe.KUBERNETES, 1, 0)
            .bundle("complete", List.of())
            .objects()) {
      String kind = object.path("kind").asText();
      if (kind.equals("Secret")) {
        stack.api().apply(object);
      } else {
        JsonNode stored = flux.applyOnServer(object).object().path("spec");
        assertThat(flux.tryApplyAs("diff", object).path("spec"))
            .as("the server-side diff of %s", kind)
            .isEqualTo(stored);
      }
    }
    assertThatThrownBy(() -> flux.get("v1", "Secret", NAMESPACE, "demo-ca"))
        .hasMessageContaining("forbidden");
  }

  @Test
  void argoCdListsEveryKindOfItsNamespaceExceptSecrets() throws IOException {
    ObjectNode secret = printSecret("argocd");
    JsonNode data = secret.path("stringData");
    JsonNode config = Mapper.json().readTree(data.path("config").asText());
    ApiClient argo =
        connect(
            """
            current-context: a
            contexts: [{name: a, context: {cluster: a, user: a}}]
            clusters: [{name: a, cluster: {server: %s, certificate-authority-data: %s}}]
            users: [{name: a, user: {token: %s}}]
            """
                .formatted(
                    data.path("server"),
                    config.at("/tlsClientConfig/caData"),
                    config.path("bearerToken")));

    assertThat(secret.at("/metadata/labels").path("argocd.argoproj.io/secret-type").asText())
        .isEqualTo("cluster");
    assertThat(Kinds.all())
        .filteredOn(
            kind -> kind.namespaced() && argo.type(kind.apiVersion(), kind.kind()).isPresent())
        .filteredOn(kind ->
            catchThrowable(() ->
                argo.list(kind.apiVersion(), kind.kind(), data.path("namespaces").asText()))
                != null)
        .map(Kind::kind)
        .containsExactly("Secret");
    assertThat(manual).contains("resource.respectRBAC", "ServerSideDiff=true");
  }

  private ObjectNode printSecret(String tool) {
    return ClassCluster.yaml(
        Commands.clusterctl(
            stack.local().kubeconfig(), 0, find("clusterctl (get account .* -o " + tool + ")")));
  }

  private String find(String pattern) {
    return Pattern.compile(pattern)
        .matcher(manual)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError("the manual lacks " + pattern))
        .group(1);
  }

  private ApiClient connect(String kubeconfig) throws IOException {
    return ApiClient.of(Files.writeString(folder.resolve("kubeconfig"), kubeconfig));
  }
}
