package io.clusterapi.gateway.host.source;

import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;

/** A Secret or ConfigMap. The host cluster and controlplane-svc may each have one of the name. */
record Source(Kind kind, String namespace, String name) {
  static final Kind SECRET = Kinds.of(Secret.class);
  static final Kind CONFIG_MAP = Kinds.of(ConfigMap.class);

  static Source secret(String namespace, String name) {
    return new Source(SECRET, namespace, name);
  }

  String collection() {
    return "/api/v1/namespaces/" + namespace + "/" + kind.plural();
  }

  String path() {
    return collection() + "/" + name;
  }

  @Override
  public String toString() {
    return kind.kind() + " " + namespace + "/" + name;
  }
}
