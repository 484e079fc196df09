package io.clusterapi.controlplane.bootstrap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.Credentials;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets kubeadm start a control-plane machine whose {@code ca.crt} has several certificates. The
 * controller manager signs only with a file of one certificate. And kubeadm gives {@code
 * admin.conf} only the first, although the endpoint may lead to an API server with the second.
 */
record AuthorityBundle(String directory, Credentials authority) {
  private static final String SCRIPT = "/etc/prepare-join.sh";
  private static final String SIGNING_CERTIFICATE = "cluster-signing-cert-file";
  private static final List<String> PREPARED = List.of("preflight", "control-plane-prepare");

  private static final String EDITS =
      """
      cd /etc/kubernetes
      sed -i "s|certificate-authority-data:.*|certificate-authority-data: $(base64 -w0 "$pki/ca.crt")|" admin.conf
      sed -i "s|\\(--cluster-signing-cert-file=$pki/ca\\).crt|\\1-signer.crt|" manifests/kube-controller-manager.yaml
      """;

  /** Empty for an authority with one certificate. */
  static Optional<AuthorityBundle> of(BootstrapData.Input input) {
    return input
        .certificates()
        .get(CertificatePurpose.CLUSTER_CA)
        .filter(Credentials::isBundle)
        .map(found ->
            new AuthorityBundle(PkiFiles.directory(input.spec().clusterConfiguration), found));
  }

  BootstrapFile signerFile() {
    return BootstrapFile.ofRoot(signerPath(), "0640", authority.signer());
  }

  /** The script that edits kubeadm's files on a joining machine. */
  BootstrapFile script() {
    return BootstrapFile.ofRoot(
        SCRIPT, "0600", "set -eu\npki=" + RestoreScript.quote(directory) + "\n" + EDITS);
  }

  /** The first phases of the join, and then the script. They run before the kubelet starts. */
  static List<String> prepare(JsonNode join, UnaryOperator<String> kubeadm) {
    List<String> commands = new ArrayList<>();
    if (!skipped(join).contains("preflight")) {
      commands.add(kubeadm.apply("join phase preflight"));
    }
    commands.add(kubeadm.apply("join phase control-plane-prepare all"));
    commands.add("sh " + SCRIPT);
    return commands;
  }

  /** The option of the join that follows the script. It replaces the configuration's list. */
  static String skipOption(JsonNode join) {
    return " --skip-phases="
        + RestoreScript.quote(
            Stream.concat(PREPARED.stream(), skipped(join).stream())
                .distinct()
                .collect(Collectors.joining(",")));
  }

  /**
   * Names the signer's file in the ClusterConfiguration of a first machine, unless the user has.
   */
  void adaptInit(ObjectNode cluster) {
    ObjectNode manager = cluster.withObjectProperty("controllerManager");
    if (cluster.path("apiVersion").asText().equals(KubeadmApi.V1BETA3.apiVersion())) {
      manager
          .withObjectProperty("extraArgs")
          .putIfAbsent(SIGNING_CERTIFICATE, manager.textNode(signerPath()));
    } else if (!manager.path("extraArgs").findValuesAsText("name").contains(SIGNING_CERTIFICATE)) {
      manager
          .withArrayProperty("extraArgs")
          .addObject()
          .put("name", SIGNING_CERTIFICATE)
          .put("value", signerPath());
    }
  }

  private String signerPath() {
    return directory + "/ca-signer.crt";
  }

  private static List<String> skipped(JsonNode join) {
    return join.path("skipPhases").valueStream().map(JsonNode::asText).toList();
  }
}
