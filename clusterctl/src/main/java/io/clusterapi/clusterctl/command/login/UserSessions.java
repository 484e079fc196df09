package io.clusterapi.clusterctl.command.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.clusterctl.TextTable;
import io.clusterapi.clusterctl.command.options.PlaneOptions;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.model.Mapper;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options and the output of the commands that list and revoke a user's sessions. */
final class UserSessions {
  private static final String PATH = "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/usersessions";

  enum Format {
    TEXT,
    JSON
  }

  @Mixin private PlaneOptions plane;

  @Parameters(
      index = "0",
      paramLabel = "USER",
      description =
          "The user's name in the management plane, or the user's display name or email address at"
              + " the OIDC issuer.")
  private String user;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      defaultValue = "text",
      description = "Output format: text or json. Default: text.")
  private Format format;

  /** People choose their display names, so the user name is always shown too. */
  static String nameOf(JsonNode person) {
    String name = person.path("user").asText();
    return person.has("displayName")
        ? person.path("displayName").asText() + " (" + name + ")"
        : name;
  }

  void run(Terminal terminal, boolean revoke) {
    ApiClient api = plane.connect(terminal);
    ObjectNode found = send(api, revoke);
    if (format == Format.TEXT) {
      printSessions(terminal, found, revoke);
    }
    List<ObjectNode> grants = listGrants(api, found.path("user").asText());
    if (format == Format.JSON) {
      found.putArray("grants").addAll(grants);
      terminal.data().println(found.toPrettyString());
      return;
    }
    printGrants(terminal, grants);
    if (!found.has("displayName") && found.path("sessions").isEmpty() && grants.isEmpty()) {
      terminal.warn(
          ("The management plane has no record of the user \"%s\"."
                  + " Check the spelling, or use the user name that a cluster's history shows.")
              .formatted(user));
    }
  }

  private ObjectNode send(ApiClient api, boolean revoke) {
    try {
      return (ObjectNode)
          api.post(
              PATH,
              Mapper.json().createObjectNode().put("user", user).put("revoke", revoke),
              (revoke ? "revoke" : "list") + " the sessions of " + user);
    } catch (ApiFailure failure) {
      throw switch (failure.code()) {
        case 400 -> new Failure(failure.getMessage(), "");
        default -> failure;
      };
    }
  }

  private static List<ObjectNode> listGrants(ApiClient api, String name) {
    return api.list(OperationObjects.API_VERSION, "AccessGrant", "").items().stream()
        .filter(grant -> grant.at("/spec/user").asText().equals(name))
        .map(grant ->
            Mapper.json()
                .createObjectNode()
                .put("namespace", grant.at("/metadata/namespace").asText())
                .put("cluster", grant.at("/spec/clusterName").asText())
                .put("role", grant.at("/spec/role").asText())
                .put("expires", grant.at("/status/expiresAt").textValue()))
        .toList();
  }

  private static void printSessions(Terminal terminal, JsonNode found, boolean revoked) {
    JsonNode sessions = found.path("sessions");
    terminal
        .out()
        .printf(
            "%s of %s: %d%n",
            revoked ? "Revoked sessions" : "Sessions", nameOf(found), sessions.size());
    TextTable table = new TextTable("TYPE", "EXPIRES");
    sessions.forEach(one -> table.add(one.path("type").asText(), one.path("expires").asText()));
    if (!sessions.isEmpty()) {
      table.lines().forEach(terminal.out()::println);
    }
  }

  private static void printGrants(Terminal terminal, List<ObjectNode> grants) {
    terminal.out().println();
    terminal
        .out()
        .println("Certificates for workload clusters, valid until they expire: " + grants.size());
    TextTable table = new TextTable("NAMESPACE", "CLUSTER", "ROLE", "EXPIRES");
    for (JsonNode grant : grants) {
      table.add(
          grant.path("namespace").asText(),
          grant.path("cluster").asText(),
          grant.path("role").asText(),
          grant.path("expires").asText("not issued"));
    }
    if (!grants.isEmpty()) {
      table.lines().forEach(terminal.out()::println);
    }
  }
}
