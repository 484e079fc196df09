package io.clusterapi.waiting;

/** What the command of a {@link Wait.Step} does. Scripts read these names. */
public enum Effect {
  /** It changes nothing in the cluster. */
  Look,
  /** It changes something, and loses no data. */
  Fix,
  /** It may lose data or stop workloads, and cannot be undone. See {@link LastResorts}. */
  Destroy
}
