package io.clusterapi.aws.lifecycle;

import io.clusterapi.planning.Reason;

/** Why the provider acts on a NodeadmConfig. */
enum NodeadmReason implements Reason {
  BootstrapRequested,
  BootstrapDataRendered,
  BootstrapDiscarded
}
