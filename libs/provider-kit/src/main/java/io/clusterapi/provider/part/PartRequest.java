package io.clusterapi.provider.part;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;

/**
 * The request of an operation on a part. It is stored with the operation, so it contains no
 * secrets.
 *
 * @param verb what to do
 * @param owner the part's owner
 * @param account where and with which identity to call the cloud
 * @param key of the part
 * @param kind selects the driver
 * @param id the cloud's identifier; null if unknown
 * @param parameters JSON text for the driver
 * @param inputs the parts it depends on, by key
 * @param adopted whether to look it up only
 * @param serial number of this operation among those of the part
 * @param uncertain whether the part may appear late: an earlier attempt to create it was abandoned,
 *     or it was created just before its deletion
 * @param unclaimed whether upstream has made the resource, which may still lack the owner's mark
 * @param removedTags keys that have left the map {@code tags} of the parameters, and paths that
 *     have left their {@code body}
 * @param obtained what an unfinished creation has obtained: the identifier, empty text if a
 *     resource may exist whose identifier is unknown, or null
 */
public record PartRequest(
    Verb verb,
    PartOwner owner,
    Account account,
    String key,
    String kind,
    String id,
    String parameters,
    Map<String, Input> inputs,
    boolean adopted,
    int serial,
    boolean uncertain,
    boolean unclaimed,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> removedTags,
    @JsonInclude(JsonInclude.Include.NON_NULL) String obtained) {

  /** A request for a part that is not inherited and has lost no tags. */
  public PartRequest(
      Verb verb,
      PartOwner owner,
      Account account,
      String key,
      String kind,
      String id,
      String parameters,
      Map<String, Input> inputs,
      boolean adopted,
      int serial,
      boolean uncertain) {
    this(
        verb,
        owner,
        account,
        key,
        kind,
        id,
        parameters,
        inputs,
        adopted,
        serial,
        uncertain,
        false,
        List.of(),
        null);
  }

  /** The kinds of operations. */
  public enum Verb {
    ENSURE,
    UPDATE,
    DELETE
  }

  /** A part that another one depends on. */
  public record Input(String id, Map<String, String> attributes) {
    public Input {
      attributes = attributes == null ? Map.of() : Map.copyOf(attributes);
    }
  }

  public PartRequest {
    inputs = inputs == null ? Map.of() : Map.copyOf(inputs);
    removedTags = removedTags == null ? List.of() : List.copyOf(removedTags);
  }
}
