package io.clusterapi.topology.extension;

import io.clusterapi.model.Groups;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.runtime.InPlaceMarks;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The hooks that a Cluster still owes. They are in upstream's annotations, so they survive a move.
 * A hook that comes after a step is entered before that step begins.
 */
public final class PendingHooks {
  public static final String ANNOTATION = InPlaceMarks.PENDING_HOOKS;

  /** The version that the hooks have let the control plane take. */
  public static final String STEP = "topology.internal.cluster.x-k8s.io/upgrade-step";

  /** BeforeClusterDelete has passed, or a user skips it. */
  public static final String OK_TO_DELETE = Groups.RUNTIME + "/ok-to-delete";

  private static final String HOLD = "before-upgrade.hook.cluster.cluster.x-k8s.io";

  private final Cluster cluster;

  public PendingHooks(Cluster cluster) {
    this.cluster = cluster;
  }

  public boolean has(Hook hook) {
    return names().contains(hook.name());
  }

  public boolean isEmpty() {
    return names().isEmpty();
  }

  /** Whether BeforeControlPlaneUpgrade has passed for this version. */
  public boolean allowsStep(String version) {
    return has(Hook.AfterControlPlaneUpgrade) && version.equals(annotations().get(STEP));
  }

  public boolean allowsDeletion() {
    return annotations().containsKey(OK_TO_DELETE);
  }

  /** The annotations by which users hold an upgrade before it begins. */
  public List<String> holds() {
    return annotations().keySet().stream()
        .filter(key -> key.equals(HOLD) || key.startsWith(HOLD + "/"))
        .toList();
  }

  /** Enters a hook in the Cluster. */
  public void add(Hook hook) {
    Set<String> names = names();
    names.add(hook.name());
    annotate(ANNOTATION, String.join(",", names));
  }

  /** Writes into the Cluster that a hook has passed, and which hook that makes due later. */
  public void pass(HookCall call) {
    Set<String> names = names();
    names.remove(call.hook().name());
    annotate(ANNOTATION, String.join(",", names));
    switch (call.hook()) {
      case BeforeClusterUpgrade -> add(Hook.AfterClusterUpgrade);
      case BeforeControlPlaneUpgrade -> {
        add(Hook.AfterControlPlaneUpgrade);
        annotate(STEP, call.to());
      }
      case BeforeWorkersUpgrade -> add(Hook.AfterWorkersUpgrade);
      case AfterClusterUpgrade -> annotate(STEP, "");
      case BeforeClusterDelete -> allowDeletion();
      default -> {}
    }
  }

  private void allowDeletion() {
    Map<String, String> annotations = annotations();
    annotations.put(OK_TO_DELETE, "");
    cluster.getMetadata().setAnnotations(annotations);
  }

  private Set<String> names() {
    Set<String> names =
        new TreeSet<>(List.of(annotations().getOrDefault(ANNOTATION, "").split(",", -1)));
    names.remove("");
    return names;
  }

  private Map<String, String> annotations() {
    Map<String, String> annotations = cluster.getMetadata().getAnnotations();
    return annotations == null ? new TreeMap<>() : new TreeMap<>(annotations);
  }

  /** An empty value removes the annotation. */
  private void annotate(String key, String value) {
    Map<String, String> annotations = annotations();
    annotations.compute(key, (_, _) -> value.isEmpty() ? null : value);
    cluster.getMetadata().setAnnotations(annotations);
  }
}
