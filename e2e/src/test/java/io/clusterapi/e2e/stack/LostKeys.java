package io.clusterapi.e2e.stack;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.model.operations.Protection;

/** Takes away keys that are still needed, as a user does who overrides the API's rejection. */
public final class LostKeys {
  private LostKeys() {}

  public static void allow(ApiClient api, String namespace, String secret) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.withObject("/metadata/annotations").put(Protection.ALLOW_DELETION, "true");
    api.patch("v1", "Secret", namespace, secret, patch);
  }

  public static void delete(ApiClient api, String namespace, String secret) {
    allow(api, namespace, secret);
    api.delete("v1", "Secret", namespace, secret);
  }
}
