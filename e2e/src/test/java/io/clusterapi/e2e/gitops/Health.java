package io.clusterapi.e2e.gitops;

/** The states of an object, in the words of each tool. */
enum Health {
  READY("Healthy", "Current"),
  IN_PROGRESS("Progressing", "InProgress"),
  /**
   * It waits for a person or a date. Any other status would block later waves and dependants, and
   * with them the commit that ends the wait. Argo CD's message tells it from ready.
   */
  HELD("Healthy", "Current"),
  FAILED("Degraded", "Failed");

  final String argo;
  final String flux;

  Health(String argo, String flux) {
    this.argo = argo;
    this.flux = flux;
  }
}
