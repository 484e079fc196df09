package io.clusterapi.clusterctl.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.Names;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** A ServiceAccount of the management API, with a RoleBinding of the same name. */
public record ProgramAccount(ApiClient api, String namespace, String name) {
  public ProgramAccount {
    Optional<String> wrong = Names.dnsSubdomain(name);
    if (wrong.isPresent()) {
      throw new Failure(
          "The ServiceAccount name %s is not valid: %s.".formatted(name, wrong.get()),
          "Choose another name.");
    }
  }

  /**
   * Creates the missing objects. It never adds rights to an existing account, since others may hold
   * its tokens. So the binding comes first, and an interrupted run can be repeated.
   */
  public void ensure(String role) {
    boolean builtIn = AccessKinds.CLUSTER_ROLES.contains(role);
    if (!builtIn && find(AccessKinds.ROLE, role).isEmpty()) {
      throw new Failure(
          "--role is %s, but the namespace %s has no such Role.".formatted(role, namespace),
          "Choose view, edit or admin, or create the Role first.");
    }
    ObjectNode binding = newObject(AccessKinds.BINDING);
    binding
        .putObject("roleRef")
        .put("apiGroup", Groups.RBAC)
        .put("kind", builtIn ? "ClusterRole" : "Role")
        .put("name", role);
    binding
        .putArray("subjects")
        .addObject()
        .put("kind", "ServiceAccount")
        .put("name", name)
        .put("namespace", namespace);
    boolean exists = find(AccessKinds.ACCOUNT, name).isPresent();
    if ((exists || !api.create(binding)) && !isStored(binding)) {
      throw new Failure(
          ("A ServiceAccount or RoleBinding for the name %s already exists in the namespace %s, but"
                  + " is not set up to grant the role %s.")
              .formatted(name, namespace, role),
          "Choose another ServiceAccount name, or omit --role to get a token with the existing"
              + " ServiceAccount's current permissions.");
    }
    if (!exists) {
      api.create(newObject(AccessKinds.ACCOUNT));
    }
  }

  /** Returns the status of the TokenRequest. */
  public JsonNode requestToken(int seconds) {
    ObjectNode request =
        Mapper.json()
            .createObjectNode()
            .put("apiVersion", "authentication.k8s.io/v1")
            .put("kind", "TokenRequest");
    request.putObject("spec").put("expirationSeconds", seconds);
    try {
      return api.post(
              "/api/v1/namespaces/%s/serviceaccounts/%s/token".formatted(namespace, name),
              request,
              "get a token of ServiceAccount " + namespace + "/" + name)
          .path("status");
    } catch (ApiFailure refusal) {
      throw refusal.code() == 404
          ? new Failure(
              "There is no ServiceAccount %s in the namespace %s.".formatted(name, namespace),
              "Add --role to create it.")
          : refusal;
    }
  }

  /** The forms in which programs take their credentials. */
  public enum Format {
    KUBECONFIG,
    FLUX,
    ARGOCD
  }

  /**
   * Credentials that trust the server as the user's own kubeconfig does, and have none of its keys.
   */
  public String describe(
      Kubeconfig own, Optional<URI> otherServer, JsonNode status, Format format) {
    ObjectNode config = toKubeconfig(own, otherServer, status);
    ObjectNode printed =
        switch (format) {
          case KUBECONFIG -> config;
          case FLUX -> newSecret(config.objectNode().put("value", toYaml(config)));
          case ARGOCD -> toArgoCdSecret(config.at("/clusters/0/cluster"), status.path("token"));
        };
    return "# The token expires at "
        + status.path("expirationTimestamp").asText()
        + ".\n"
        + toYaml(printed);
  }

  private ObjectNode toArgoCdSecret(JsonNode cluster, JsonNode token) {
    ObjectNode config = Mapper.json().createObjectNode().set("bearerToken", token);
    config
        .putObject("tlsClientConfig")
        .put("insecure", cluster.path("insecure-skip-tls-verify").asBoolean())
        .put("caData", cluster.path("certificate-authority-data").asText())
        .put("serverName", cluster.path("tls-server-name").asText());
    // Without namespaces, Argo CD lists each kind in all of them.
    ObjectNode secret =
        newSecret(
            config
                .objectNode()
                .put("name", "capi-" + namespace)
                .put("server", cluster.path("server").asText())
                .put("namespaces", namespace)
                .put("config", config.toString()));
    secret.withObject("/metadata/labels").put("argocd.argoproj.io/secret-type", "cluster");
    return secret;
  }

  /** It has no namespace, because it belongs in the cluster that runs the program. */
  private ObjectNode newSecret(ObjectNode data) {
    ObjectNode secret = data.objectNode().put("apiVersion", "v1").put("kind", "Secret");
    secret.putObject("metadata").put("name", "capi-" + namespace + "-" + name);
    return secret.set("stringData", data);
  }

  private ObjectNode toKubeconfig(Kubeconfig own, Optional<URI> otherServer, JsonNode status) {
    ObjectNode config =
        Mapper.json()
            .createObjectNode()
            .put("apiVersion", "v1")
            .put("kind", "Config")
            .put("current-context", name);
    ObjectNode cluster =
        addEntry(config, "cluster").put("server", otherServer.orElse(own.server()).toString());
    if (own.insecure()) {
      cluster.put("insecure-skip-tls-verify", true);
    } else {
      own.certificateAuthority()
          .ifPresent(pem ->
              cluster.put(
                  "certificate-authority-data",
                  Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8))));
    }
    own.serverName()
        .filter(_ -> otherServer.isEmpty())
        .ifPresent(host -> cluster.put("tls-server-name", host));
    addEntry(config, "user").set("token", status.path("token"));
    addEntry(config, "context").put("cluster", name).put("user", name).put("namespace", namespace);
    return config;
  }

  private static String toYaml(ObjectNode config) {
    try {
      return YAMLMapper.builder()
          .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER, YAMLGenerator.Feature.SPLIT_LINES)
          .build()
          .writeValueAsString(config);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write a kubeconfig", e);
    }
  }

  private ObjectNode addEntry(ObjectNode config, String part) {
    return config.putArray(part + "s").addObject().put("name", name).putObject(part);
  }

  private boolean isStored(ObjectNode binding) {
    return find(AccessKinds.BINDING, name)
        .filter(stored -> stored.path("roleRef").equals(binding.path("roleRef")))
        .filter(stored -> stored.path("subjects").equals(binding.path("subjects")))
        .isPresent();
  }

  private Optional<ObjectNode> find(Kind kind, String named) {
    return api.get(kind.apiVersion(), kind.kind(), namespace, named);
  }

  private ObjectNode newObject(Kind kind) {
    ObjectNode object =
        Mapper.json()
            .createObjectNode()
            .put("apiVersion", kind.apiVersion())
            .put("kind", kind.kind());
    object.putObject("metadata").put("name", name).put("namespace", namespace);
    return object;
  }
}
