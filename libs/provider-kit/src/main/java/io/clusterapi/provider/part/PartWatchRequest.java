package io.clusterapi.provider.part;

import java.util.HashMap;
import java.util.Map;

/**
 * Requests that a part is observed until further notice. It contains the known state, so that only
 * differences are reported.
 *
 * @param account where and with which identity to call the cloud
 * @param kind selects the driver
 * @param ownerUid UID of the part's owner
 * @param key of the part
 * @param id the cloud's identifier
 * @param phase the known phase
 * @param attributes the known attributes
 * @param parameters the applied parameters, to detect drift
 * @param inputs identifiers of the parts it depends on
 * @param asOf {@link PartState#asOf} of the known state
 * @param mark {@link PartOwner#mark} of the owner
 */
public record PartWatchRequest(
    Account account,
    String kind,
    String ownerUid,
    String key,
    String id,
    PartPhase phase,
    Map<String, String> attributes,
    String parameters,
    Map<String, String> inputs,
    long asOf,
    String mark) {

  /** For an owner that has made the part itself. */
  public PartWatchRequest(
      Account account,
      String kind,
      String ownerUid,
      String key,
      String id,
      PartPhase phase,
      Map<String, String> attributes,
      String parameters,
      Map<String, String> inputs,
      long asOf) {
    this(account, kind, ownerUid, key, id, phase, attributes, parameters, inputs, asOf, ownerUid);
  }

  /**
   * An equal request that takes less memory, since a part may be in use for years. Texts read from
   * JSON are separate copies, although most of them are equal for many parts and clusters
   * ("running", the zones, the rules of a security group).
   *
   * @param account equal to this one's
   * @param kind equal to this one's
   */
  public PartWatchRequest kept(Account account, String kind) {
    return new PartWatchRequest(
        account,
        kind,
        ownerUid.intern(),
        key.intern(),
        id.intern(),
        phase,
        shared(attributes),
        parameters == null ? null : parameters.intern(),
        shared(inputs),
        asOf,
        mark.intern());
  }

  /** The known refusal of the credentials; null if there is none. */
  public String refusal() {
    return attributes.get(RefusedCredentials.ATTRIBUTE);
  }

  private static Map<String, String> shared(Map<String, String> texts) {
    Map<String, String> shared = new HashMap<>();
    texts.forEach(
        (name, text) -> {
          if (text != null) {
            shared.put(name.intern(), text.intern());
          }
        });
    return Map.copyOf(shared);
  }
}
