package io.clusterapi.e2e.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.pki.CertificateAuthority;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.etcd.Etcd;
import io.clusterapi.workload.etcd.EtcdIdentity;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The manual's remedy for the hosts that a plane made between its backup and its loss. */
record YoungerHosts(Site site) {
  /** A pool takes its younger instances in, so they stay. */
  private static final Pattern MADE = Pattern.compile("made: aws instance (\\S+) \\((?!shop-mp-)");

  /** Removes the hosts that the report of a restore names. */
  void remove(String report) throws Exception {
    for (MatchResult host : MADE.matcher(report).results().toList()) {
      assertThat(report).contains("remove its etcd member first");
      removeHost(host.group(1));
    }
  }

  private void removeHost(String id) throws Exception {
    try (KubernetesClient workload = WorkloadCluster.client(site.cluster());
        SimulatedClouds clouds = new SimulatedClouds(site.first)) {
      List<Node> nodes = listNodes(workload);
      Optional<String> node =
          nodes.stream()
              .filter(one -> String.valueOf(one.getSpec().getProviderID()).endsWith("/" + id))
              .map(one -> one.getMetadata().getName())
              .findFirst();
      site.lostEtcd |= node.isPresent() && !removeEtcdMember(node.get(), nodes);
      clouds.callAws(
          "eu-central-1", "ec2", "Action=TerminateInstances&Version=2016-11-15&InstanceId.1=" + id);
      site.removedHosts.add(id);
      node.filter(any -> !site.lostEtcd)
          .ifPresent(name -> workload.nodes().withName(name).delete());
    }
  }

  /** Empty while the cluster waits for a restore of etcd. */
  private static List<Node> listNodes(KubernetesClient workload) {
    try {
      return workload.nodes().list().getItems();
    } catch (KubernetesClientException down) {
      return List.of();
    }
  }

  /** Returns false if no other member is left. */
  private boolean removeEtcdMember(String node, List<Node> nodes) throws GeneralSecurityException {
    List<String> others =
        nodes.stream()
            .map(Node::getMetadata)
            .filter(one -> one.getLabels().containsKey("node-role.kubernetes.io/control-plane"))
            .map(ObjectMeta::getName)
            .filter(name -> !name.equals(node))
            .toList();
    try (WorkloadClients clients = WorkloadClients.create(WorkloadSettings.defaults());
        WorkloadConnection connection = clients.connect(Site.NAME, site.cluster().kubeconfig())) {
      Etcd etcd = connection.etcd(issueEtcdClient());
      if (etcd.answering(others).isEmpty()) {
        return false;
      }
      etcd.view(others).member(node).ifPresent(member -> etcd.removeMember(others, member.id()));
      return true;
    }
  }

  private EtcdIdentity issueEtcdClient() throws GeneralSecurityException {
    Credentials authority =
        new Credentials(
            site.cluster().secret("shop-etcd", "tls.crt").orElseThrow(),
            site.cluster().secret("shop-etcd", "tls.key").orElseThrow());
    KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
    keys.initialize(256);
    Credentials client =
        CertificateAuthority.from(authority)
            .issueEtcdClient(keys.generateKeyPair(), Instant.now(), new SecureRandom());
    return new EtcdIdentity(authority.certificate(), client.certificate(), client.key());
  }
}
