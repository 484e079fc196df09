package io.clusterapi.machine.planning.state;

import io.clusterapi.events.Reference;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and changes the metadata of any object. */
public final class Objects {
  private Objects() {}

  public static boolean isDeleting(HasMetadata object) {
    return object.getMetadata().getDeletionTimestamp() != null;
  }

  public static Map<String, String> labels(HasMetadata object) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return labels == null ? Map.of() : labels;
  }

  public static Map<String, String> annotations(HasMetadata object) {
    Map<String, String> annotations = object.getMetadata().getAnnotations();
    return annotations == null ? Map.of() : annotations;
  }

  public static Optional<String> annotation(HasMetadata object, String key) {
    return Optional.ofNullable(annotations(object).get(key));
  }

  public static boolean hasAnnotationPrefix(HasMetadata object, String prefix) {
    return annotations(object).keySet().stream()
        .anyMatch(key -> key.equals(prefix) || key.startsWith(prefix + "/"));
  }

  public static void addFinalizer(HasMetadata object, String finalizer) {
    List<String> finalizers = copyFinalizers(object);
    if (!finalizers.contains(finalizer)) {
      finalizers.add(finalizer);
    }
    object.getMetadata().setFinalizers(finalizers);
  }

  public static void removeFinalizer(HasMetadata object, String finalizer) {
    List<String> finalizers = copyFinalizers(object);
    finalizers.remove(finalizer);
    object.getMetadata().setFinalizers(finalizers);
  }

  private static List<String> copyFinalizers(HasMetadata object) {
    List<String> finalizers = object.getMetadata().getFinalizers();
    return finalizers == null ? new ArrayList<>() : new ArrayList<>(finalizers);
  }

  public static void setLabel(HasMetadata object, String key, String value) {
    ObjectMeta metadata = object.getMetadata();
    Map<String, String> labels = new HashMap<>(labels(object));
    labels.put(key, value);
    metadata.setLabels(labels);
  }

  /** Sets an annotation on the planner's own copy; null removes it. */
  public static void setAnnotation(HasMetadata object, String key, String value) {
    if (value == null && !annotations(object).containsKey(key)) {
      return;
    }
    Map<String, String> annotations = new HashMap<>(annotations(object));
    if (value == null) {
      annotations.remove(key);
    } else {
      annotations.put(key, value);
    }
    object.getMetadata().setAnnotations(annotations);
  }

  public static Optional<OwnerReference> controller(HasMetadata object) {
    List<OwnerReference> owners = object.getMetadata().getOwnerReferences();
    for (OwnerReference owner : owners == null ? List.<OwnerReference>of() : owners) {
      if (Boolean.TRUE.equals(owner.getController())) {
        return Optional.of(owner);
      }
    }
    return Optional.empty();
  }

  public static boolean isControlledBy(HasMetadata object, HasMetadata owner) {
    return controller(object)
        .map(reference -> reference.getUid().equals(owner.getMetadata().getUid()))
        .orElse(false);
  }

  public static OwnerReference controllerReference(HasMetadata owner) {
    return new OwnerReferenceBuilder()
        .withApiVersion(owner.getApiVersion())
        .withKind(owner.getKind())
        .withName(owner.getMetadata().getName())
        .withUid(owner.getMetadata().getUid())
        .withController(true)
        .withBlockOwnerDeletion(true)
        .build();
  }

  /**
   * Makes the Cluster an owner, but not the controller, as upstream does for objects that users
   * create.
   */
  public static void ensureClusterOwner(HasMetadata object, String clusterName, String clusterUid) {
    List<OwnerReference> owners =
        new ArrayList<>(
            object.getMetadata().getOwnerReferences() == null
                ? List.of()
                : object.getMetadata().getOwnerReferences());
    if (owners.stream().anyMatch(owner -> owner.getUid().equals(clusterUid))) {
      return;
    }
    owners.removeIf(owner -> owner.getKind().equals("Cluster"));
    owners.add(
        new OwnerReferenceBuilder()
            .withApiVersion("cluster.x-k8s.io/v1beta2")
            .withKind("Cluster")
            .withName(clusterName)
            .withUid(clusterUid)
            .build());
    object.getMetadata().setOwnerReferences(owners);
  }

  public static Reference reference(ContractVersionedObjectReference reference) {
    return reference == null
        ? null
        : Reference.newBuilder()
            .setApiGroup(reference.apiGroup)
            .setKind(reference.kind)
            .setName(reference.name)
            .build();
  }

  /** A template named by an annotation, {@code Kind.group/name}. */
  public static Optional<Reference> template(HasMetadata object, String annotation) {
    return annotation(object, annotation)
        .map(text -> {
          int slash = text.indexOf('/');
          int dot = text.indexOf('.');
          return Reference.newBuilder()
              .setKind(text.substring(0, dot))
              .setApiGroup(text.substring(dot + 1, slash))
              .setName(text.substring(slash + 1))
              .build();
        });
  }

  public static String templateText(String kind, String apiGroup, String name) {
    return kind + "." + apiGroup + "/" + name;
  }
}
