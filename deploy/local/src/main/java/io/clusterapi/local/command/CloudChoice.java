package io.clusterapi.local.command;

import io.clusterapi.local.Options;

/** The kind of clouds that a stack uses. */
enum CloudChoice {
  /** The simulator on this machine. */
  sim,
  /** The clouds' own endpoints, with the credentials of the environment. */
  real;

  Options on(Options options) {
    return this == real ? options.withRealClouds() : options;
  }

  String adjective() {
    return this == real ? "real" : "simulated";
  }
}
