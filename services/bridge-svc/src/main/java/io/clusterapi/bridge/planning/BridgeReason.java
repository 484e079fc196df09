package io.clusterapi.bridge.planning;

import io.clusterapi.planning.Reason;

/** The reasons of the bridge's acts, and of the conditions that it reports itself. */
public enum BridgeReason implements Reason {
  Cloning,
  Adopting,
  Deleting,
  Paused,
  ObjectDoesNotExist,
  TemplateDoesNotExist,
  KindNotInstalled,
  KindNotUsable,
  ControlledByOther,
  WaitingForHost,
  RefusedByHost
}
