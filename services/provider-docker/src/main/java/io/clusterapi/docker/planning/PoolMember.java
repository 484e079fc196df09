package io.clusterapi.docker.planning;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One instance of a pool, as its stored parts describe it.
 *
 * @param container the settings that it was planned with; they never change
 * @param parts its own parts
 */
public record PoolMember(int number, Params.Container container, Parts parts) {
  /** The instances among a pool's parts, oldest first. */
  public static List<PoolMember> all(Parts pool) {
    Map<Integer, Map<String, PartState>> byNumber = new TreeMap<>();
    pool.parts()
        .forEach((key, part) ->
            byNumber
                .computeIfAbsent(Integer.valueOf(PartKinds.instance(key)), _ -> new TreeMap<>())
                .put(key, part));
    return byNumber.entrySet().stream()
        .map(entry -> of(entry.getKey(), new Parts(entry.getValue())))
        .toList();
  }

  private static PoolMember of(int number, Parts parts) {
    // The deletion of a pool forgets each part as soon as it is gone.
    Params.Container container =
        parts
            .part(PartKinds.key(PartKinds.CONTAINER, number))
            .flatMap(part -> read(part, Params.Container.class))
            .orElse(new Params.Container("", "", "", "", false, "", List.of(), ""));
    return new PoolMember(number, container, parts);
  }

  private static <T> Optional<T> read(PartState part, Class<T> type) {
    try {
      return Optional.of(Mapper.json().readValue(part.parameters(), type));
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }

  public String providerId() {
    return DockerNames.providerId(container.name());
  }

  /** The Secret that it has booted with; empty before its start. */
  Optional<String> dataSecret() {
    return part(PartKinds.BOOT)
        .filter(boot -> boot.id() != null)
        .flatMap(boot -> read(boot, Params.Boot.class))
        .map(Params.Boot::secret);
  }

  /** Whether its container exists. */
  public boolean isListed() {
    return part(PartKinds.CONTAINER).map(PartState::id).isPresent();
  }

  /** Whether one of its parts is being removed or has been. An instance never comes back. */
  public boolean isEnding() {
    return parts.parts().values().stream()
        .anyMatch(part ->
            part.incarnation() > 0
                || part.phase() == PartPhase.DELETING
                || part.phase() == PartPhase.TERMINATING);
  }

  boolean hasEnded() {
    return isEnding() && !parts.removable();
  }

  public String address() {
    return part(PartKinds.CONTAINER).map(part -> part.attribute(PartKinds.ADDRESS)).orElse("");
  }

  /** One of {@code created}, {@code running}, {@code stopped} and {@code boot failed}. */
  public String state() {
    if (hasFailed(PartKinds.CONTAINER)) {
      return "stopped";
    }
    if (hasFailed(PartKinds.BOOT)) {
      return "boot failed";
    }
    return part(PartKinds.BOOT).map(PartState::id).isPresent() ? "running" : "created";
  }

  private boolean hasFailed(String kind) {
    return part(kind).filter(part -> part.phase() == PartPhase.FAILED).isPresent();
  }

  private Optional<PartState> part(String kind) {
    return parts.part(PartKinds.key(kind, number));
  }
}
