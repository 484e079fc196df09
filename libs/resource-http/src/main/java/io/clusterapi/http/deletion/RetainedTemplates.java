package io.clusterapi.http.deletion;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.usage.ObjectUser;
import io.clusterapi.model.usage.Usage;
import io.clusterapi.model.usage.UsageMarks;
import java.util.List;
import java.util.Optional;

/**
 * A template that is deleted while in use only gets a label, which hides it from clients (ADR
 * 0088). Planners go on using it. Pure.
 */
public final class RetainedTemplates {
  private RetainedTemplates() {}

  public static boolean isRetained(StoredResource stored) {
    return Usage.isTemplate(stored.kind())
        && stored.object().at("/metadata/labels").has(UsageMarks.RETAINED);
  }

  /**
   * @param users empty if they are unknown
   */
  static ObjectNode retain(StoredResource template, List<ObjectUser> users) {
    ObjectNode next = template.object().deepCopy();
    next.withObject("/metadata/labels").put(UsageMarks.RETAINED, "true");
    if (!users.isEmpty()) {
      next.withObject("/metadata/annotations")
          .put(UsageMarks.USED_BY, ObjectUser.describeIn(template.namespace(), users));
    }
    return next;
  }

  /** The object as it was declared. A topology would copy the marks of a retained template. */
  public static ObjectNode withoutMarks(StoredResource stored) {
    if (!isRetained(stored)) {
      return stored.object();
    }
    ObjectNode declared = stored.object().deepCopy();
    PendingDeletions.dropNewMarks(MissingNode.getInstance(), declared);
    return declared;
  }

  /** For a user who creates a template in the place of a retained one. */
  public static Optional<String> warnOfChange(StoredResource retained, ObjectNode created) {
    return retained.object().path("spec").equals(created.path("spec"))
        ? Optional.empty()
        : Optional.of(
            ("%s %s replaces a deleted template that had a different spec."
                    + " Unless the Cluster uses a ClusterClass, existing Machines keep the old spec and are"
                    + " still reported as up to date. To replace them, refer to a template with a new name")
                .formatted(retained.kind().kind(), retained.name()));
  }
}
