package io.clusterapi.topology.plan;

import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Gives a Cluster the labels by which the add-ons of its ClusterClass select it. */
public final class AddonLabels {
  private static final Set<String> INHERITED =
      Set.of(Groups.ADDON_CLASS_LABEL, Groups.NETWORK_LABEL);

  private AddonLabels() {}

  /** The Cluster's own values stay, so a rebase does not exchange its CNI plugin. */
  public static void inherit(ObjectMeta cluster, ObjectMeta clusterClass) {
    Map<String, String> offered = clusterClass.getLabels();
    if (offered == null || !offered.containsKey(Groups.ADDON_CLASS_LABEL)) {
      return;
    }
    Map<String, String> labels = new HashMap<>(offered);
    labels.keySet().retainAll(INHERITED);
    if (cluster.getLabels() != null) {
      labels.putAll(cluster.getLabels());
    }
    cluster.setLabels(labels);
  }
}
