package io.clusterapi.local.install;

import io.clusterapi.local.Options;
import java.util.List;

/**
 * A feature's part in {@code capi install}. The methods run in this order, and must be repeatable.
 */
public interface InstallStep {
  /** Runs as root, and changes nothing. Each setting already has a known key and a valid type. */
  default void check(InstallPlan plan, Preflight preflight) {}

  /** Runs as root, when the user, the directories and the settings exist. */
  default void configure(InstallPlan plan) {}

  /** Runs as the service user in another process, before missing keys are created. */
  default void prepareState(Options options) {}

  /** Runs as root, when all processes are ready. */
  default void started(InstallPlan plan) {}

  /** Lines for the operator, when the installation runs. */
  default List<String> nextSteps(InstallPlan plan) {
    return List.of();
  }
}
