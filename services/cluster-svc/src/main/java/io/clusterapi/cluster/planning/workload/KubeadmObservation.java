package io.clusterapi.cluster.planning.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.core.KubeadmSettings;
import java.util.List;

/**
 * The network settings in a workload cluster's kubeadm-config. It is not stored. The workload
 * cluster chooses these texts, so their size is limited.
 */
public record KubeadmObservation(
    String endpoint, List<String> certSans, String pods, String services, String domain) {
  private static final int MAX_LENGTH = 512;
  private static final int MAX_NAMES = 100;

  public static KubeadmObservation of(JsonNode clusterConfiguration) {
    return new KubeadmObservation(
        text(clusterConfiguration.path("controlPlaneEndpoint")),
        clusterConfiguration
            .at("/apiServer/certSANs")
            .valueStream()
            .limit(MAX_NAMES)
            .map(KubeadmObservation::text)
            .toList(),
        text(clusterConfiguration.at("/networking/podSubnet")),
        text(clusterConfiguration.at("/networking/serviceSubnet")),
        text(clusterConfiguration.at("/networking/dnsDomain")));
  }

  private static String text(JsonNode value) {
    String text = value.asText("").replaceAll("[^ -~]", "?");
    return text.substring(0, Math.min(text.length(), MAX_LENGTH));
  }

  public KubeadmSettings toStatus() {
    KubeadmSettings status = new KubeadmSettings();
    status.controlPlaneEndpoint = orNull(endpoint);
    status.certSANs = certSans.isEmpty() ? null : certSans;
    status.podSubnet = orNull(pods);
    status.serviceSubnet = orNull(services);
    status.dnsDomain = orNull(domain);
    return status;
  }

  private static String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
