package io.clusterapi.cluster.planning.extension;

import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.runtime.ExtensionConfig;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.topology.extension.ClassVariables;
import io.clusterapi.topology.extension.Hook;
import io.clusterapi.topology.extension.HookCall;
import io.clusterapi.topology.extension.UpgradeRoute;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The runtime extensions that serve a namespace.
 *
 * @param unknown why the list may be incomplete. A hook waits until it is complete.
 */
public record ExtensionRegistry(List<ExtensionConfig> extensions, Optional<String> unknown) {

  public static ExtensionRegistry of(ClusterSnapshot snapshot) {
    List<ExtensionConfig> serving = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (ExtensionConfig extension : snapshot.clusterScoped(ExtensionConfig.class)) {
      String id = "ExtensionConfig " + extension.getMetadata().getName();
      Optional<Boolean> selects = selects(extension.getSpec().namespaceSelector, snapshot);
      if (selects.isEmpty()) {
        unknown.add(
            "cannot determine whether %s applies until the labels of namespace %s are known"
                .formatted(id, snapshot.namespace()));
      } else if (selects.get() && ExtensionConfigController.awaitsFirstDiscovery(extension)) {
        unknown.add(id + " has not finished discovering its extension's handlers yet");
      } else if (selects.get()) {
        serving.add(extension);
      }
    }
    return new ExtensionRegistry(serving, unknown.stream().findFirst());
  }

  /** The names of an extension's handlers of some hooks. */
  public static List<String> findHandlers(ExtensionConfig extension, Predicate<Hook> hooks) {
    return Stream.ofNullable(extension.getStatus())
        .flatMap(status -> Stream.ofNullable(status.handlers))
        .flatMap(List::stream)
        .filter(handler -> Hook.find(handler.requestHook.hook).filter(hooks).isPresent())
        .map(handler -> handler.name)
        .toList();
  }

  static Optional<Boolean> selects(LabelSelector selector, ClusterSnapshot snapshot) {
    if (LabelSelectors.isEmpty(selector)) {
      return Optional.of(true);
    }
    return snapshot
        .sharedViewIn("", ResourceChanged.class, "Namespace", snapshot.namespace())
        .map(namespace -> selects(selector, snapshot.namespace(), namespace.getMeta().getLabels()));
  }

  /** Whether an extension's selector, which is not empty, selects a namespace. */
  public static boolean selects(
      LabelSelector selector, String namespace, Map<String, String> labels) {
    Map<String, String> all = new HashMap<>(labels);
    all.put("kubernetes.io/metadata.name", namespace);
    return LabelSelectors.matches(selector, all);
  }

  /** The name of the ExtensionConfig in the name of a handler. */
  public static String extensionOf(String handler) {
    return handler.substring(handler.indexOf('.') + 1);
  }

  /** The same words for a missing extension and for that of other namespaces. */
  public static String describeMissing(String handler, String namespace) {
    return "ExtensionConfig %s does not exist, or does not select the namespace %s"
        .formatted(extensionOf(handler), namespace);
  }

  /** The ExtensionConfigs that a class names for its patches and upgrades. */
  public static Set<String> findNamed(ClusterClassSpec spec) {
    Stream<String> ofPatches =
        ClassVariables.findExternal(spec).stream()
            .flatMap(patch ->
                Stream.of(
                    patch.external.generatePatchesExtension,
                    patch.external.validateTopologyExtension))
            .filter(handler -> handler != null);
    return Stream.concat(ofPatches, UpgradeRoute.findHandler(spec).stream())
        .map(ExtensionRegistry::extensionOf)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Changes with the spec and the annotations, by which an administrator asks for new answers. */
  public static String revision(ExtensionConfig extension) {
    ObjectMeta metadata = extension.getMetadata();
    Map<String, String> annotations = new TreeMap<>();
    Optional.ofNullable(metadata.getAnnotations()).ifPresent(annotations::putAll);
    return ChildNames.token(
        metadata.getUid(), String.valueOf(metadata.getGeneration()), annotations.toString());
  }

  public boolean serves(String handler) {
    return extensions.stream()
        .anyMatch(extension -> extension.getMetadata().getName().equals(extensionOf(handler)));
  }

  /** The calls of all handlers of a hook, for a Cluster. */
  public List<ExtensionCall> findCalls(HookCall call, HasMetadata subject) {
    List<ExtensionCall> calls = new ArrayList<>();
    for (ExtensionConfig extension : extensions) {
      findHandlers(extension, call.hook()::equals)
          .forEach(handler ->
              calls.add(
                  new ExtensionCall(
                      extension.getMetadata().getName(),
                      handler,
                      call,
                      "",
                      subject.getMetadata().getNamespace(),
                      subject.getMetadata().getName())));
    }
    return calls;
  }

  /** The revisions of the called extensions. */
  public List<String> revisions(List<ExtensionCall> calls) {
    return extensions.stream()
        .filter(extension ->
            calls.stream()
                .anyMatch(call -> call.extension().equals(extension.getMetadata().getName())))
        .map(ExtensionRegistry::revision)
        .toList();
  }
}
