package io.clusterapi.planning;

/**
 * The reason for an act or a wait. Each kind of object has an enum that implements it. Users see
 * its constants in conditions and events ({@code WaitingForInfrastructure}), and programs rely on
 * them.
 */
public interface Reason {
  /** The reason in CamelCase. */
  String name();
}
