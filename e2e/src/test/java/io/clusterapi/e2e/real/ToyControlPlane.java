package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.ToyProvider.isDeleting;
import static io.clusterapi.e2e.real.ToyProvider.name;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.certificates.Pem;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;

/**
 * ToyControlPlane has one Machine with a KubeadmConfig, and makes the cluster's keys. It follows
 * contract v1beta1, in a version that the gateway serves too. Its upgrade only renames the version.
 */
final class ToyControlPlane {
  static final String API_VERSION = "controlplane.cluster.x-k8s.io/v1beta1";

  private static final String METADATA =
      """
      {'name': '%1$s', 'labels': {'cluster.x-k8s.io/cluster-name': '%2$s', 'cluster.x-k8s.io/control-plane': ''},
       'ownerReferences': [{'apiVersion': '%3$s', 'kind': 'ToyControlPlane', 'name': '%1$s', 'uid': '%4$s', 'controller': %5$s}]}\
      """;

  /** While false, an upgrade does not end. */
  volatile boolean upgrades = true;

  private final ToyProvider provider;
  private final Map<String, CertificateAuthority> authorities = new HashMap<>();

  ToyControlPlane(ToyProvider provider) {
    this.provider = provider;
    provider.control(API_VERSION, "ToyControlPlane", this::reconcile);
    provider.control(ToyInfrastructure.API_VERSION, "ToyMachineTemplate", _ -> {});
  }

  private void reconcile(JsonNode plane) throws Exception {
    JsonNode cluster = provider.findOwner(plane, "Cluster").orElseThrow();
    Optional<JsonNode> machine = find("Machine", name(plane));
    if (isDeleting(plane)) {
      if (machine.isEmpty()) {
        provider.patch(plane, "{'metadata': {'finalizers': []}}");
      } else if (!isDeleting(machine.get())) {
        provider.delete(machine.get());
      }
    } else if (plane.at("/metadata/finalizers").isEmpty()) {
      provider.patch(plane, "{'metadata': {'finalizers': ['example.com/toy']}}");
    } else if (machine.isPresent()) {
      report(plane, machine.get());
    } else if (cluster.path("spec").has("controlPlaneEndpoint")) {
      writeSecrets(plane, cluster);
      createMachine(plane, name(cluster));
    }
  }

  private Optional<JsonNode> find(String kind, String name) {
    return provider.list(kind).stream().filter(object -> name(object).equals(name)).findFirst();
  }

  /** It counts as initialized only with the Node, so the core must reach the cluster before. */
  private void report(JsonNode plane, JsonNode machine) throws Exception {
    String version = plane.at("/spec/version").asText();
    if (!machine.path("status").has("nodeRef")
        || plane.at("/status/version").asText().equals(version)) {
      return;
    }
    if (!upgrades) {
      throw new IllegalStateException("the test holds the upgrade");
    }
    if (!machine.at("/spec/version").asText().equals(version)) {
      provider.patch(machine, "{'spec': {'version': '%s'}}".formatted(version));
    }
    provider.patch(
        plane,
        """
        {'status': {'initialized': true, 'ready': true, 'version': '%s', 'replicas': 1, 'readyReplicas': 1, 'updatedReplicas': 1,
         'conditions': [{'type': 'Ready', 'status': 'True'}]}}\
        """
            .formatted(version));
  }

  private void createMachine(JsonNode plane, String cluster) throws Exception {
    String uid = plane.at("/metadata/uid").asText();
    String part = METADATA.formatted(name(plane), cluster, API_VERSION, uid, false);
    JsonNode template =
        find(
                "ToyMachineTemplate",
                plane.at("/spec/machineTemplate/infrastructureRef/name").asText())
            .orElseThrow();
    provider.createIfAbsent(
        "{'apiVersion': '%s', 'kind': 'ToyMachine', 'metadata': %s, 'spec': %s}"
            .formatted(ToyInfrastructure.API_VERSION, part, template.at("/spec/template/spec")));
    provider.createIfAbsent(
        """
        {'apiVersion': 'bootstrap.cluster.x-k8s.io/v1beta2', 'kind': 'KubeadmConfig', 'metadata': %s,
         'spec': {'preKubeadmCommands': ['swapoff -a'], 'initConfiguration': {'nodeRegistration': {
           'kubeletExtraArgs': [{'name': 'provider-id', 'value': 'toy://{{ v1.instance_id }}'}]}}}}\
        """
            .formatted(part));
    provider.createIfAbsent(
        """
        {'apiVersion': 'cluster.x-k8s.io/v1beta1', 'kind': 'Machine', 'metadata': %1$s,
         'spec': {'clusterName': '%2$s', 'version': '%3$s',
           'infrastructureRef': {'apiVersion': '%4$s', 'kind': 'ToyMachine', 'name': '%5$s'},
           'bootstrap': {'configRef': {'apiVersion': 'bootstrap.cluster.x-k8s.io/v1beta1', 'kind': 'KubeadmConfig', 'name': '%5$s'}}}}\
        """
            .formatted(
                METADATA.formatted(name(plane), cluster, API_VERSION, uid, true),
                cluster,
                plane.at("/spec/version").asText(),
                ToyInfrastructure.API_VERSION,
                name(plane)));
  }

  private void writeSecrets(JsonNode plane, JsonNode cluster) throws IOException {
    for (String purpose : List.of("ca", "etcd", "proxy", "sa")) {
      CertificateAuthority authority =
          authorities.computeIfAbsent(
              purpose, name -> CertificateAuthority.create(name, Instant.now()));
      String certificate = authority.certificatePem();
      String shown =
          purpose.equals("sa")
              ? Pem.encode(Pem.certificate(certificate).getPublicKey())
              : certificate;
      writeSecret(
          plane,
          cluster,
          purpose,
          Map.of("tls.crt", encode(shown), "tls.key", encode(authority.keyPem())));
    }
    CertificateAuthority.Issued admin =
        authorities
            .get("ca")
            .issue(
                "CN=admin,O=system:masters",
                CertificateAuthority.Use.CLIENT,
                List.of(),
                Duration.ofDays(1),
                Instant.now());
    String kubeconfig =
        """
        apiVersion: v1
        kind: Config
        current-context: toy
        contexts: [{name: toy, context: {cluster: toy, user: admin}}]
        clusters: [{name: toy, cluster: {server: "https://%s:%s", certificate-authority-data: %s}}]
        users: [{name: admin, user: {client-certificate-data: %s, client-key-data: %s}}]
        """
            .formatted(
                cluster.at("/spec/controlPlaneEndpoint/host").asText(),
                cluster.at("/spec/controlPlaneEndpoint/port").asText(),
                encode(authorities.get("ca").certificatePem()),
                encode(admin.certificate()),
                encode(toSec1(admin.key())));
    writeSecret(plane, cluster, "kubeconfig", Map.of("value", encode(kubeconfig)));
  }

  private void writeSecret(
      JsonNode plane, JsonNode cluster, String purpose, Map<String, String> data) {
    provider.applySecret(
        new SecretBuilder()
            .withNewMetadata()
            .withName(name(cluster) + "-" + purpose)
            .addToLabels("cluster.x-k8s.io/cluster-name", name(cluster))
            .addNewOwnerReference()
            .withApiVersion(API_VERSION)
            .withKind("ToyControlPlane")
            .withName(name(plane))
            .withUid(plane.at("/metadata/uid").asText())
            .endOwnerReference()
            .endMetadata()
            .withType("cluster.x-k8s.io/secret")
            .withData(data)
            .build());
  }

  /** The form in which Go's providers write an elliptic key. */
  private static String toSec1(String key) throws IOException {
    BigInteger secret = ((java.security.interfaces.ECPrivateKey) Pem.privateKey(key)).getS();
    return Pem.encode(
        "EC PRIVATE KEY",
        new ECPrivateKey(256, secret, SECObjectIdentifiers.secp256r1).getEncoded());
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}
