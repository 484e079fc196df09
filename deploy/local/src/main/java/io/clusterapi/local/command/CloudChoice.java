package io.clusterapi.local.command;

import io.clusterapi.local.Component;
import io.clusterapi.local.Options;

/** The kind of clouds that a stack uses. */
enum CloudChoice {
  /** The simulator on this machine. */
  sim,
  /** The clouds' own endpoints, with the credentials of the environment. */
  real;

  static CloudChoice of(Options options) {
    return options.components().contains(Component.SIMULATOR) ? sim : real;
  }

  Options on(Options options) {
    return this == real ? options.withRealClouds() : options;
  }

  String adjective() {
    return this == real ? "real" : "simulated";
  }
}
