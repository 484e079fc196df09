package io.clusterapi.provider.part;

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

  static PartWatchRequest of(Account account, PartOwner owner, PartState part, PartPhase phase) {
    return new PartWatchRequest(
        account,
        part.kind(),
        owner.uid(),
        part.key(),
        part.trace(),
        phase,
        part.attributes(),
        part.parameters(),
        part.inputs(),
        part.asOf(),
        owner.mark());
  }

  /** The known refusal of the credentials; null if there is none. */
  public String refusal() {
    return attributes.get(RefusedCredentials.ATTRIBUTE);
  }
}
