package io.clusterapi.bridge.planning;

import java.util.Optional;

/** The knowledge about one object of the host. */
public record Lookup(State state, Optional<HostObject> object, String message) {
  public static final Lookup ABSENT = new Lookup(State.ABSENT, Optional.empty(), "");

  public enum State {
    FOUND,
    ABSENT,
    /** The host does not serve the kind, so it has no such object. */
    NOT_INSTALLED,
    /** The kind names no contract, or the bridge may not read it. The object may exist. */
    UNUSABLE,
    /** The host has not listed the kind yet. */
    PENDING
  }

  public static Lookup found(HostObject object) {
    return new Lookup(State.FOUND, Optional.of(object), "");
  }

  public static Lookup notInstalled(ObjectName name) {
    return new Lookup(
        State.NOT_INSTALLED,
        Optional.empty(),
        "the host cluster has no CustomResourceDefinition for %s; install its provider"
            .formatted(name.groupKind()));
  }

  public static Lookup withoutContract(ObjectName name) {
    return unusable(
        ("the CustomResourceDefinition of %s must be namespaced, and must list a served version"
                + " in the label %s or %s")
            .formatted(name.groupKind(), Contract.V1BETA2.label(), Contract.V1BETA1.label()));
  }

  public static Lookup unusable(String message) {
    return new Lookup(State.UNUSABLE, Optional.empty(), message);
  }

  public static Lookup pending(String message) {
    return new Lookup(State.PENDING, Optional.empty(), message);
  }
}
