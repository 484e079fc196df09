package io.clusterapi.provider.service;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * What the deletion of a cluster would do in the cloud.
 *
 * @param parts what it destroys. Gateways of every release read this name
 * @param remaining what it leaves behind
 * @param gaps a sentence for each reason why the lists are incomplete
 */
public record DeletionPreview(List<Entry> parts, List<Entry> remaining, List<String> gaps) {
  /** A resource, and the object whose deletion concerns it. */
  public record Entry(
      String type,
      String id,
      String ownerKind,
      String ownerName,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String detail) {}
}
