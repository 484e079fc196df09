package io.clusterapi.bridge.planning;

/** The objects of the host, as the watches have last reported them. */
@FunctionalInterface
public interface HostView {
  Lookup find(ObjectName name);
}
