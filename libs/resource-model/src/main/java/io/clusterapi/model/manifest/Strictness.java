package io.clusterapi.model.manifest;

/** How a reader treats input that Kubernetes' tools accept although it is probably a mistake. */
enum Strictness {
  /** For the plane's own objects, which their author can correct. */
  STRICT,
  /** For add-ons, which are often the output of another tool. */
  LENIENT
}
