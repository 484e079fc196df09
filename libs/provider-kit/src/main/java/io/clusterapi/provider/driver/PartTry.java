package io.clusterapi.provider.driver;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartRequest;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * One try of an operation on a part.
 *
 * @param snapshot the owner's cluster
 * @param request what to do
 * @param token idempotency token, the same for every try
 * @param number 1 for the first
 */
public record PartTry(ClusterKey clusterKey, PartRequest request, String token, int number) {

  public Account account() {
    return request.account();
  }

  public PartOwner owner() {
    return request.owner();
  }

  public String key() {
    return request.key();
  }

  /** For a deletion: whether the resource is so new that a read may not show it yet. */
  public boolean mayBeUnlisted() {
    return request.uncertain();
  }

  /** The parameters as the type that they were written from. */
  public <P> P parameters(Class<P> type) {
    try {
      return Mapper.json().readValue(request.parameters(), type);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "parameters of cloud resource " + key() + " do not fit " + type.getSimpleName(), e);
    }
  }

  /**
   * The keys that have left the map {@code tags} of the parameters and may still be on the
   * resource. They are forgotten when this operation succeeds. Remove them before adding tags,
   * since a resource takes only so many.
   */
  public List<String> removedTags() {
    return request.removedTags();
  }

  /** The removed keys that are among the tags found on the resource. */
  public List<String> removedTags(Map<String, String> found) {
    return removedTags().stream().filter(found::containsKey).toList();
  }

  /**
   * The paths that have left the document {@code body} of the parameters, within these top-level
   * fields. Like the removed tags, they are forgotten when this operation succeeds.
   */
  public List<String> removedPaths(Predicate<String> within) {
    return removedTags().stream()
        .filter(path -> path.startsWith("/") && within.test(path.split("/", -1)[1]))
        .toList();
  }

  /** Identifier of a part it depends on. */
  public String input(String partKey) {
    PartRequest.Input input = request.inputs().get(partKey);
    if (input == null || input.id() == null) {
      throw new IllegalStateException(
          "cloud resource "
              + key()
              + " was started without the resource "
              + partKey
              + " it depends on");
    }
    return input.id();
  }

  /** Attribute of a part it depends on; empty if it has none. */
  public String inputAttribute(String partKey, String attribute) {
    PartRequest.Input input = request.inputs().get(partKey);
    return input == null ? "" : input.attributes().getOrDefault(attribute, "");
  }
}
