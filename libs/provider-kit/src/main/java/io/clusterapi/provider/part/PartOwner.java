package io.clusterapi.provider.part;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * The infrastructure object that owns a part.
 *
 * @param predecessorUid null unless it has adopted the parts of a removed object
 */
public record PartOwner(
    String uid,
    String kind,
    String namespace,
    String name,
    String cluster,
    @JsonInclude(JsonInclude.Include.NON_NULL) String predecessorUid) {

  /** An owner that has made its parts itself. */
  public PartOwner(String uid, String kind, String namespace, String name, String cluster) {
    this(uid, kind, namespace, name, cluster, null);
  }

  public static PartOwner of(HasMetadata object, String cluster) {
    return new PartOwner(
        object.getMetadata().getUid(),
        object.getKind(),
        object.getMetadata().getNamespace(),
        object.getMetadata().getName(),
        cluster);
  }

  /**
   * The UID that marks its resources in the cloud. Names would not do, since two clusters of the
   * same name may share an account.
   */
  public String mark() {
    return predecessorUid == null ? uid : predecessorUid;
  }

  /** The same object as the owner of these parts. */
  PartOwner owning(Parts parts) {
    return parts.predecessor() == null
        ? this
        : new PartOwner(uid, kind, namespace, name, cluster, parts.predecessor().uid());
  }
}
