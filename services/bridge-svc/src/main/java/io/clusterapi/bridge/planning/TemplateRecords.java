package io.clusterapi.bridge.planning;

import io.clusterapi.events.Meta;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.schemas.Topics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Publishes the identity of each foreign template of a namespace, as the owners of our templates
 * do. A new record makes cluster-svc plan the Clusters whose class names the template.
 */
public final class TemplateRecords {
  private static final String TOPIC = Topics.RESOURCE_CHANGED.name();

  /** The label of a Cluster's own copies, which no class names. */
  private static final String OF_TOPOLOGY = "topology.cluster.x-k8s.io/owned";

  /**
   * The templates of one namespace.
   *
   * @param complete false while the host has not listed every kind of template
   */
  public record Listing(Map<ObjectName, HostObject> templates, boolean complete) {}

  private TemplateRecords() {}

  /** Plans the objects of a namespace that belong to no cluster. */
  public static List<Effect> plan(ClusterSnapshot snapshot, Listing listing) {
    List<Effect> effects = new ArrayList<>();
    Set<String> present = new HashSet<>();
    listing
        .templates()
        .forEach((name, template) -> {
          if (!template.tree().at("/metadata/labels").has(OF_TOPOLOGY)) {
            present.add(name.toString());
            effects.add(new Effect.Publish(TOPIC, describe(template.meta(name, ""))));
          }
        });
    for (ResourceChanged record : snapshot.views(ResourceChanged.class)) {
      Meta meta = record.getMeta();
      if (listing.complete() && !present.contains(meta.getKind() + " " + meta.getName())) {
        effects.add(
            new Effect.Retract(TOPIC, ResourceChanged.class, meta.getKind(), meta.getName()));
      }
    }
    return effects;
  }

  /** The generation stands for the contents, which may be secret. */
  private static ResourceChanged describe(Meta meta) {
    return ResourceChanged.newBuilder()
        .setMeta(meta)
        .setDigest(ChildNames.token(meta.getUid(), Long.toString(meta.getGeneration())))
        .build();
  }
}
