package io.clusterapi.topology.plan;

import java.util.List;

/**
 * The versions that an upgrade still goes through, in order.
 *
 * @param controlPlane has every minor version
 * @param workers has only the versions that keep the workers close enough to the control plane
 */
public record UpgradePlans(List<String> controlPlane, List<String> workers) {
  static final UpgradePlans NONE = new UpgradePlans(List.of(), List.of());
}
