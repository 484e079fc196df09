package io.clusterapi.e2e.gitops;

/** The states of an object, in the words of each tool. */
enum Health {
  READY("Healthy", "Current"),
  IN_PROGRESS("Progressing", "InProgress"),
  /** Flux has no such state, and would time out for days. */
  HELD("Suspended", "Current"),
  FAILED("Degraded", "Failed");

  final String argo;
  final String flux;

  Health(String argo, String flux) {
    this.argo = argo;
    this.flux = flux;
  }
}
