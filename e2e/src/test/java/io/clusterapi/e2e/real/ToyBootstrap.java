package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.ToyProvider.name;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.certificates.Pem;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.vertx.core.Vertx;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;

/** ToyConfig joins a worker with kubeadm. It follows contract v1beta1, in a group of its own. */
final class ToyBootstrap {
  static final String API_VERSION = "bootstrap.example.com/v1alpha1";

  private static final String CLOUD_CONFIG =
      """
      ## template: jinja
      #cloud-config
      write_files:
      - path: /run/join.yaml
        content: |
          apiVersion: kubeadm.k8s.io/v1beta4
          kind: JoinConfiguration
          discovery:
            bootstrapToken: {apiServerEndpoint: "%s:%s", token: "%s", caCertHashes: ["sha256:%s"]}
          nodeRegistration:
            name: "{{ v1.instance_id }}"
            kubeletExtraArgs: [{name: provider-id, value: "%s"}]
      runcmd:
      - swapoff -a
      - kubeadm join --config /run/join.yaml
      """;

  private final ToyProvider provider;
  private final Vertx resolver;

  /**
   * @param resolver knows the names of the simulated clouds
   */
  ToyBootstrap(ToyProvider provider, Vertx resolver) {
    this.provider = provider;
    this.resolver = resolver;
    provider.control(API_VERSION, "ToyConfig", this::reconcile);
  }

  private void reconcile(JsonNode config) throws Exception {
    if (config.has("status") || provider.findOwner(config, "Machine").isEmpty()) {
      return;
    }
    JsonNode cluster = provider.findCluster(config);
    if (!cluster.at("/status/initialization/controlPlaneInitialized").asBoolean()) {
      return;
    }
    String uid = config.at("/metadata/uid").asText();
    String data =
        CLOUD_CONFIG.formatted(
            cluster.at("/spec/controlPlaneEndpoint/host").asText(),
            cluster.at("/spec/controlPlaneEndpoint/port").asText(),
            createToken(name(cluster), uid.replace("-", "")),
            hashAuthority(name(cluster)),
            config.at("/spec/providerID").asText());
    provider.applySecret(
        new SecretBuilder()
            .withNewMetadata()
            .withName(name(config))
            .addToLabels("cluster.x-k8s.io/cluster-name", name(cluster))
            .addNewOwnerReference()
            .withApiVersion(API_VERSION)
            .withKind("ToyConfig")
            .withName(name(config))
            .withUid(uid)
            .endOwnerReference()
            .endMetadata()
            .withType("cluster.x-k8s.io/secret")
            .withData(Map.of("value", Base64.getEncoder().encodeToString(data.getBytes(UTF_8))))
            .build());
    provider.patch(
        config, "{'status': {'ready': true, 'dataSecretName': '%s'}}".formatted(name(config)));
  }

  private String createToken(String cluster, String digits) {
    String id = digits.substring(0, 6);
    String secret = digits.substring(6, 22);
    try (KubernetesClient workload =
        new KubernetesClientBuilder()
            .withHttpClientFactory(new VertxHttpClientFactory(resolver))
            .withConfig(Config.fromKubeconfig(read(cluster + "-kubeconfig", "value")))
            .build()) {
      workload
          .resource(
              new SecretBuilder()
                  .withNewMetadata()
                  .withNamespace("kube-system")
                  .withName("bootstrap-token-" + id)
                  .endMetadata()
                  .withType("bootstrap.kubernetes.io/token")
                  .addToStringData(Map.of("token-id", id, "token-secret", secret))
                  .addToStringData("usage-bootstrap-signing", "true")
                  .addToStringData("usage-bootstrap-authentication", "true")
                  .addToStringData(
                      "auth-extra-groups", "system:bootstrappers:kubeadm:default-node-token")
                  .build())
          .createOr(existing -> existing.update());
    }
    return id + "." + secret;
  }

  private String hashAuthority(String cluster) throws Exception {
    byte[] key =
        Pem.certificates(read(cluster + "-ca", "tls.crt")).getFirst().getPublicKey().getEncoded();
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key));
  }

  private String read(String secret, String key) {
    return new String(Base64.getDecoder().decode(provider.readSecret(secret, key)), UTF_8);
  }
}
