package io.clusterapi.azure.aks;

import static io.clusterapi.azure.aks.AksFixture.settle;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.model.infrastructure.azure.AzureASOManagedCluster;
import io.clusterapi.provider.contract.ProviderCluster;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.managed.KubeconfigRenewal;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.simulator.cloud.Fault;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class AksCredentialsTest extends OnAks {
  private static final String IDENTITY =
      "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureClusterIdentity, metadata: {namespace: default, name: aso-credential}, spec: {type: %s, tenantID: 00000000-0000-0000-0000-000000000002, clientID: 00000000-0000-0000-0000-00000000000%d, allowedNamespaces: {list: [%s]}}}";

  private static String value(ProviderRun run, String secret, String key) {
    return run.surroundings()
        .secrets()
        .secret("default", secret)
        .await()
        .indefinitely()
        .map(found -> found.getData().get(key))
        .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8))
        .orElse("");
  }

  private static String kubeconfig(ProviderRun run) {
    return value(run, "demo-kubeconfig", "value");
  }

  /** Makes a renewal visible, since the simulator's tokens of one second are equal. */
  private static void empty(ProviderRun run) {
    run.surroundings()
        .secrets()
        .secret("default", "demo-kubeconfig")
        .await()
        .indefinitely()
        .orElseThrow()
        .setData(Map.of());
  }

  private static void assertOpens(String kubeconfig) {
    Config config = Config.fromKubeconfig(kubeconfig);
    config.setClientKeyAlgo("EC");
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(config.getMasterUrl()).resolve("/api/v1/nodes"));
    Optional.ofNullable(config.getAutoOAuthToken())
        .ifPresent(token -> request.header("Authorization", "Bearer " + token));
    int status =
        Assertions.assertDoesNotThrow(() ->
            HttpClient.newBuilder()
                .sslContext(
                    SSLUtils.sslContext(
                        SSLUtils.keyManagers(config), SSLUtils.trustManagers(config)))
                .build()
                .send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode());
    assertThat(status).isEqualTo(200);
  }

  private void set(ProviderRun run, String key, String value) {
    fixture.setCredential(key, value);
    run.credentialsChanged(AksFixture.LOGIN.identity());
  }

  @Test
  void kubeconfigsFollowARotationComeBackAndGoWithTheCluster() {
    ProviderRun run = ready("");
    String first = value(run, "demo-user-kubeconfig", "value");
    assertOpens(kubeconfig(run));
    cloud.simulator().aks().rotateCertificates("demo");
    run.until(
        "the last Secret is renewed",
        () -> !value(run, "demo-user-kubeconfig", "value").equals(first));
    assertOpens(kubeconfig(run));
    run.surroundings().secrets().remove("default", "demo-kubeconfig");
    run.until("the Secret is back", () -> !kubeconfig(run).isEmpty());
    run.delete();
    assertThat(kubeconfig(run) + value(run, "demo-user-kubeconfig", "value")).isEmpty();
  }

  @Test
  void withoutLocalAccountsATokenIsRenewedEvenWhileAnUpdateIsStuck() {
    String entra = "disableLocalAccounts: true, aadProfile: {managed: true, enableAzureRBAC: true}";
    ProviderRun run = ready("");
    declare(run, entra);
    settle(run);
    assertThat(value(run, "demo-user-kubeconfig", "value"))
        .contains("kubelogin")
        .doesNotContain("token:");
    faults(new Fault(PUT, Fault.Kind.ERROR, null, 0, null, 0, 400, "BadRequest", null, null));
    declare(run, entra + ", tags: {team: b}");
    for (int renewal = 0; renewal < 2; renewal++) {
      empty(run);
      run.restart();
      run.during(Duration.ofMinutes(31));
      assertThat(kubeconfig(run)).contains("token:").doesNotContain("exec:", "client-key");
      assertOpens(kubeconfig(run));
    }
    assertThat(run.snapshot().memories().toString())
        .doesNotContain(AksFixture.yaml(kubeconfig(run)).at("/users/0/user/token").asText());
  }

  @Test
  void theOperatorsSecretsNeverReplaceAnothersSecret() {
    String both =
        "operatorSpec: {secrets: {adminCredentials: {name: %1$s, key: admin}, userCredentials: {name: %1$s, key: user}}}";
    ProviderRun run = ready(both.formatted("demo-both"));
    assertThat(value(run, "demo-both", "admin")).contains("clusterAdmin");
    assertThat(value(run, "demo-both", "user")).contains("clusterUser");
    run.surroundings().secrets().put("default", "demo-theirs", Map.of("admin", "theirs"));
    declare(run, both.formatted("demo-theirs"));
    untilSaid(run, "Secret demo-theirs exists");
    declare(run, both.formatted("next-kubeconfig"));
    untilSaid(run, "adminCredentials", "choose a name that begins with \"demo-\"");
    assertThat(value(run, "demo-both", "admin")).isEmpty();
    run.delete();
    assertThat(value(run, "demo-theirs", "admin")).isEqualTo("theirs");
  }

  @Test
  void theProvidersOwnIdentityNeedsAnIdentityThatAllowsIt() {
    fixture.setCredential("AZURE_CLIENT_SECRET", "");
    fixture.setCredential("AUTH_MODE", "podidentity");
    ProviderRun run =
        begin("disableLocalAccounts: true, aadProfile: {managed: true, enableAzureRBAC: true}");
    for (String unfit :
        List.of(
            IDENTITY.formatted("WorkloadIdentity", 3, "default"),
            IDENTITY.formatted("UserAssignedMSI", 4, "default"),
            IDENTITY.formatted("UserAssignedMSI", 3, "other"))) {
      fixture.as(AksFixture.yaml(unfit).toString());
      run.during(Duration.ofSeconds(30));
      untilSaid(run, "AzureClusterIdentity of type UserAssignedMSI");
    }
    assertThat(cloud.simulator().faults().calls()).isEmpty();
    fixture.as(AksFixture.yaml(IDENTITY.formatted("UserAssignedMSI", 3, "default")).toString());
    settle(run);
    assertOpens(kubeconfig(run));
  }

  @Test
  void anotherSecretEndsTheRetriesWithTheFirst() {
    fixture.setCredential("AZURE_CLIENT_SECRET", "mistyped");
    ProviderRun run = begin("");
    untilSaid(run, "Correct the Secret");
    Map<String, String> right = new HashMap<>(Map.of("AZURE_CLIENT_SECRET", "simulated-password"));
    List.of("AZURE_SUBSCRIPTION_ID", "AZURE_TENANT_ID", "AZURE_CLIENT_ID")
        .forEach(key -> right.put(key, value(run, AksFixture.SECRET, key)));
    run.surroundings().secrets().put("default", "right", right);
    run.edit(
        run.object(AzureASOManagedCluster.class, "demo"),
        next ->
            next.getSpec()
                .resources
                .getFirst()
                .withObject("/metadata/annotations")
                .put("serviceoperator.azure.com/credential-from", "right"));
    run.until("the group exists", () -> !live().isEmpty());
  }

  /** Somebody may disable the local accounts in Azure, where no refusal of a manifest helps. */
  @Test
  void anIdentityOfAnotherNamespaceGivesItsTokenOnlyToNamespacesInItsList() {
    ProviderRun run = ready("disableLocalAccounts: true, aadProfile: {managed: true}");
    PartState part = run.clusterParts().get(KubeconfigRenewal.KEY);
    PartDriver driver =
        fixture.drivers(run.surroundings()).stream()
            .filter(one -> one.kind().equals(part.kind()))
            .findFirst()
            .orElseThrow();
    PartRequest request =
        new PartRequest(
            Verb.UPDATE,
            PartOwner.of(AksFixture.plane(run), "demo"),
            new Account(AksFixture.LOGIN.scope(), "other/id"),
            part.key(),
            part.kind(),
            part.id(),
            part.parameters(),
            Map.of(),
            false,
            1,
            false);
    Runnable renew =
        () ->
            driver
                .configure(new PartTry(ProviderCluster.KEY, request, "", 1), part.id())
                .await()
                .indefinitely();
    empty(run);

    assertThatThrownBy(renew::run).hasMessageContaining("spec.allowedNamespaces.list");
    assertThat(kubeconfig(run)).isEmpty();
    fixture.as(AksFixture.yaml(IDENTITY.formatted("UserAssignedMSI", 3, "default")).toString());
    renew.run();
    assertThat(kubeconfig(run)).contains("token:");
  }

  @Test
  void anEditedSecretCountsAtOnceButMovesNoCluster() {
    fixture.setCredential("AZURE_SUBSCRIPTION_ID", "not an ID");
    ProviderRun run = begin("");
    untilSaid(run, "has no valid ID under the key AZURE_SUBSCRIPTION_ID");
    set(run, "AZURE_SUBSCRIPTION_ID", AksFixture.SUBSCRIPTION_ID);
    settle(run);
    set(run, "AZURE_CLIENT_SECRET", "mistyped");
    untilSaid(run, "Secret default/aso-credential", "Correct the Secret");
    // This wait fails if the observations chase each other.
    run.during(A_ROUND);
    set(run, "AZURE_CLIENT_SECRET", "simulated-password");
    set(run, "AZURE_SUBSCRIPTION_ID", "00000000-0000-0000-0000-000000000009");
    untilSaid(run, "and cannot be moved");
    run.during(A_ROUND);
    assertThat(made(AksFixture.CLUSTERS)).isOne();
    run.delete();
  }
}
