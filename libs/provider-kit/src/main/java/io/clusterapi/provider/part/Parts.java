package io.clusterapi.provider.part;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The stored states of an owner's parts.
 *
 * @param parts by key
 * @param predecessor null unless the owner has adopted the parts of a removed object
 * @param settings the fields of a pool that new instances get; null unless its rollouts may be held
 * @param identity of the account with which the parts were last planned; null for parts of release
 *     0.5
 * @param account null for parts of release 0.6
 */
public record Parts(
    Map<String, PartState> parts,
    @JsonInclude(JsonInclude.Include.NON_NULL) PreviousOwner predecessor,
    @JsonInclude(JsonInclude.Include.NON_NULL) Map<String, JsonNode> settings,
    @JsonInclude(JsonInclude.Include.NON_NULL) String identity,
    @JsonInclude(JsonInclude.Include.NON_NULL) AccountRecord account) {
  public static final Parts NONE = new Parts(Map.of());

  public Parts {
    parts = parts == null ? new TreeMap<>() : new TreeMap<>(parts);
  }

  /** The parts of an owner that has made them itself. */
  public Parts(Map<String, PartState> parts) {
    this(parts, null, null, null, null);
  }

  /** Other states of the same owner's parts. */
  public Parts with(Map<String, PartState> states) {
    return new Parts(states, predecessor, settings, identity, account);
  }

  public Parts withSettings(Map<String, JsonNode> next) {
    return new Parts(parts, predecessor, next, identity, account);
  }

  public Parts plannedWith(Account next) {
    AccountRecord known = accountRecord();
    return new Parts(
        parts,
        predecessor,
        settings,
        next.identity(),
        new AccountRecord(next.scope(), known.name(), mayUse(next) ? known.mismatch() : null));
  }

  /** Whether they were last planned with this account, as far as their release has stored it. */
  public boolean mayUse(Account other) {
    String scope = accountRecord().scope();
    return (identity == null || identity.equals(other.identity()))
        && (scope == null || scope.equals(other.scope()));
  }

  public AccountRecord accountRecord() {
    return account == null ? AccountRecord.NONE : account;
  }

  Parts locatedIn(String name, String mismatch) {
    return new Parts(
        parts,
        predecessor,
        settings,
        identity,
        new AccountRecord(accountRecord().scope(), name, mismatch));
  }

  /**
   * Whether the account's identity has served these parts last. Any may have served those of 0.5.
   */
  public boolean wereServedBy(Account account) {
    return identity == null ? !parts.isEmpty() : identity.equals(account.identity());
  }

  /** These parts of a removed object, for its successor. */
  public Parts leftBy(HasMetadata removed) {
    return predecessor != null
        ? this
        : new Parts(
            parts,
            new PreviousOwner(removed.getMetadata().getUid(), removed.getMetadata().getName()),
            settings,
            identity,
            account);
  }

  /** With a part that another owner's call may have made, so that a deletion searches for it. */
  public Parts suspecting(PartSpec spec) {
    Map<String, PartState> states = new TreeMap<>(parts);
    states.put(spec.key(), PartState.absent(spec).troubled(PartGraph.VANISHED, null));
    return with(states);
  }

  /**
   * The same parts, with a further parameter for the deletion of those of these kinds. A deletion
   * that is being retried begins again if the value has changed.
   */
  public Parts withDeletionParameter(Set<String> kinds, String field, List<String> value) {
    Map<String, PartState> states = new TreeMap<>(parts);
    states.replaceAll((_, part) -> {
      if (!kinds.contains(part.kind()) || !part.exists() || part.adopted()) {
        return part;
      }
      ObjectNode next =
          PartChanges.read(
              part.parameters().isEmpty() ? "{}" : part.parameters(), ObjectNode.class);
      value.forEach(next.putArray(field)::add);
      return part.updating(part.operation(), next.toString(), part.inputs());
    });
    return with(states);
  }

  /** The same parts, each of which is applied once more. */
  public Parts unconfirmed() {
    Map<String, PartState> states = new TreeMap<>(parts);
    states.replaceAll((_, part) -> part.ready() && !part.adopted() ? part.unconfirmed() : part);
    return with(states);
  }

  /**
   * The owner as the cloud knows it, for deriving marks and names. A successor gets a copy with its
   * predecessor's UID and name, which must not be stored.
   */
  @SuppressWarnings("unchecked")
  public <T extends HasMetadata> T asMarked(T owner) {
    if (predecessor == null) {
      return owner;
    }
    T copy = Mapper.copy(owner, (Class<T>) owner.getClass());
    copy.getMetadata().setUid(predecessor.uid());
    copy.getMetadata().setName(predecessor.name());
    return copy;
  }

  public Optional<PartState> part(String key) {
    return Optional.ofNullable(parts.get(key));
  }

  /** The part if it is ready. */
  public Optional<PartState> ready(String key) {
    return part(key).filter(PartState::ready);
  }

  /** The cloud's identifier of a part, if one is known. */
  public Optional<String> id(String key) {
    return part(key).map(PartState::id);
  }

  /** Parts of one kind, sorted by key. */
  public Stream<PartState> ofKind(String kind) {
    return parts.values().stream().filter(part -> part.kind().equals(kind));
  }

  /** Whether nothing that this owner made is left in the cloud. */
  @JsonIgnore
  public boolean empty() {
    return parts.values().stream().noneMatch(PartState::exists);
  }

  /** Whether something must be deleted with the owner, or searched for once more. */
  @JsonIgnore
  public boolean removable() {
    return parts.values().stream().anyMatch(part -> part.exists() || part.missed());
  }

  /**
   * Whether the part exists with other values in these fields of its parameters. If the cloud
   * cannot change them, a planner leaves the part out until it is gone, and thereby replaces it.
   */
  public boolean isMadeOtherwise(PartSpec spec, String... fields) {
    return part(spec.key())
        .filter(part -> part.exists() && !part.parameters().isEmpty())
        .filter(part -> !part.parameters().equals(spec.parameters()))
        .filter(part -> !texts(part.parameters(), fields).equals(texts(spec.parameters(), fields)))
        .isPresent();
  }

  /** A field of the parameters with which a part exists, or is being made. */
  public Optional<String> findParameter(String key, String field) {
    return part(key)
        .filter(part -> part.exists() && !part.parameters().isEmpty())
        .map(part -> texts(part.parameters(), field).getFirst())
        .filter(value -> !value.isEmpty());
  }

  private static List<String> texts(String parameters, String... fields) {
    try {
      JsonNode tree = Mapper.json().readTree(parameters);
      return Stream.of(fields).map(field -> tree.path(field).asText("")).toList();
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the parameters of a cloud resource are unreadable", e);
    }
  }
}
