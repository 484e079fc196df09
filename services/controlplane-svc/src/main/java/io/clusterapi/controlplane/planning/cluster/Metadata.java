package io.clusterapi.controlplane.planning.cluster;

import io.clusterapi.planning.ChildNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and changes the metadata of any object. */
public final class Metadata {
  private static final int LONGEST_LABEL_VALUE = 63;

  private Metadata() {}

  public static boolean isDeleting(HasMetadata object) {
    return object.getMetadata().getDeletionTimestamp() != null;
  }

  public static String uid(HasMetadata object) {
    return object.getMetadata().getUid();
  }

  public static String name(HasMetadata object) {
    return object.getMetadata().getName();
  }

  public static Map<String, String> labels(HasMetadata object) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return labels == null ? Map.of() : labels;
  }

  public static Map<String, String> annotations(HasMetadata object) {
    Map<String, String> annotations = object.getMetadata().getAnnotations();
    return annotations == null ? Map.of() : annotations;
  }

  /** Adds or removes a finalizer on the planner's own copy. */
  public static void setFinalizer(HasMetadata object, String finalizer, boolean wanted) {
    List<String> before = object.getMetadata().getFinalizers();
    List<String> finalizers = before == null ? new ArrayList<>() : new ArrayList<>(before);
    if (wanted && !finalizers.contains(finalizer)) {
      finalizers.add(finalizer);
    } else if (!wanted) {
      finalizers.remove(finalizer);
    }
    object.getMetadata().setFinalizers(finalizers);
  }

  /** Sets an annotation on the planner's own copy, or removes it if the value is null. */
  public static void setAnnotation(HasMetadata object, String key, String value) {
    Map<String, String> annotations = new HashMap<>(annotations(object));
    if (value == null) {
      annotations.remove(key);
    } else {
      annotations.put(key, value);
    }
    object.getMetadata().setAnnotations(annotations);
  }

  public static void setLabel(HasMetadata object, String key, String value) {
    Map<String, String> labels = new HashMap<>(labels(object));
    labels.put(key, value);
    object.getMetadata().setLabels(labels);
  }

  /** A name as a label value. A name that is too long is replaced by its hash. */
  public static String labelValue(String name) {
    return name.length() <= LONGEST_LABEL_VALUE
        ? name
        : "hash_" + ChildNames.suffix(8, name) + "_z";
  }

  public static List<OwnerReference> owners(HasMetadata object) {
    List<OwnerReference> owners = object.getMetadata().getOwnerReferences();
    return owners == null ? List.of() : owners;
  }

  public static Optional<OwnerReference> controller(HasMetadata object) {
    return owners(object).stream()
        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
        .findFirst();
  }

  public static boolean isControlledBy(HasMetadata object, HasMetadata owner) {
    return controller(object).map(found -> found.getUid().equals(uid(owner))).orElse(false);
  }

  public static OwnerReference controllerReference(HasMetadata owner) {
    return controllerReference(owner.getApiVersion(), owner.getKind(), name(owner), uid(owner));
  }

  public static OwnerReference controllerReference(
      String apiVersion, String kind, String name, String uid) {
    return new OwnerReferenceBuilder()
        .withApiVersion(apiVersion)
        .withKind(kind)
        .withName(name)
        .withUid(uid)
        .withController(true)
        .withBlockOwnerDeletion(true)
        .build();
  }

  /** Sets the controller owner, replacing any other. */
  public static void setController(HasMetadata object, OwnerReference owner) {
    List<OwnerReference> owners = new ArrayList<>(owners(object));
    owners.removeIf(other ->
        Boolean.TRUE.equals(other.getController()) || other.getUid().equals(owner.getUid()));
    owners.add(owner);
    object.getMetadata().setOwnerReferences(owners);
  }
}
