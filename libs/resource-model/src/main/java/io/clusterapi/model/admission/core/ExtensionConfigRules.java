package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Selectors;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.runtime.ExtensionConfig;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;

/** Upstream's webhook for ExtensionConfig. */
public final class ExtensionConfigRules implements Rules {
  private static final String CLIENT = "spec.clientConfig";
  private static final String LABEL = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";
  private static final String LABEL_RULE =
      "must be at most 63 lower-case letters, digits and dashes";

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    if (Trees.at(object, CLIENT + ".service").isObject()) {
      Trees.setDefault(object, CLIENT + ".service.port", 443);
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    String name = Trees.text(object, "metadata.name");
    if (!name.isEmpty() && !name.matches(LABEL)) {
      problems.invalid(
          "metadata.name",
          name,
          LABEL_RULE + ", because the name becomes the suffix of the extension's handler names");
    }
    JsonNode client = Trees.at(object, CLIENT);
    if (client.has("url") == client.has("service")) {
      problems.required(CLIENT, "exactly one of url and service must be set");
    } else if (client.has("url")) {
      checkUrl(client.path("url").asText(), problems);
    } else {
      checkService(client.path("service"), problems);
    }
    Selectors.check(Trees.at(object, "spec.namespaceSelector"), "spec.namespaceSelector", problems);
    JsonNode secret = object.at("/metadata/annotations").path(ExtensionConfig.INJECT_CA);
    if (secret.isTextual() && !secret.asText().matches(LABEL + "/[-.a-z0-9]{1,253}")) {
      problems.invalid(
          "metadata.annotations[" + ExtensionConfig.INJECT_CA + "]",
          secret,
          "must be NAMESPACE/NAME of a Secret");
    }
  }

  private static void checkUrl(String text, Problems problems) {
    try {
      URI url = new URI(text);
      if (url.getRawUserInfo() != null
          || url.getRawQuery() != null
          || url.getRawFragment() != null) {
        problems.forbidden(
            CLIENT + ".url", "must have no user, query or fragment; pass values in spec.settings");
      } else if (!"https".equals(url.getScheme()) || url.getHost() == null) {
        problems.invalid(CLIENT + ".url", text, "must begin with https:// and a host");
      }
    } catch (URISyntaxException e) {
      problems.invalid(CLIENT + ".url", text, "must be a URL: " + e.getReason());
    }
  }

  private static void checkService(JsonNode service, Problems problems) {
    for (String field : List.of("name", "namespace")) {
      if (service.has(field) && !service.path(field).asText().matches(LABEL)) {
        problems.invalid(CLIENT + ".service." + field, service.path(field), LABEL_RULE);
      }
    }
    if (!service.path("path").asText("/").matches("/[-._~/A-Za-z0-9]*")) {
      problems.invalid(
          CLIENT + ".service.path",
          service.path("path"),
          "must begin with / and contain only letters, digits and -._~/");
    }
    int port = service.path("port").asInt();
    if (port < 1 || port > 65535) {
      problems.invalid(CLIENT + ".service.port", service.path("port"), "must be from 1 to 65535");
    }
  }
}
