package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.BrokerAccess;
import io.clusterapi.local.access.AccessSettings;
import io.clusterapi.local.access.TopicEndpoint;
import io.clusterapi.local.access.TopicRole;
import io.clusterapi.local.access.TopicUsers;
import io.clusterapi.schemas.KafkaPrefix;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "topic-user",
    description = "Creates, lists and revokes the users of the Kafka topics.",
    mixinStandardHelpOptions = true)
final class TopicUserCommand {
  @ParentCommand private Capi capi;

  @Command(
      description = "Creates a user, and prints its client settings with its password.",
      mixinStandardHelpOptions = true)
  void create(
      @Parameters(paramLabel = "NAME", description = "The user's name, such as billing.")
          String name,
      @Option(
              names = "--role",
              required = true,
              split = ",",
              paramLabel = "ROLE",
              description =
                  "Roles to grant: reader reads object states and history, submitter submits manifests to all namespaces, and auditor reads the audit log.")
          Set<TopicRole> roles,
      @Option(
              names = "--format",
              defaultValue = "kcat",
              paramLabel = "kcat|java",
              description =
                  "Format of the client settings. kcat also works for other librdkafka clients (default: ${DEFAULT-VALUE}).")
          TopicEndpoint.Format format) {
    TopicEndpoint endpoint = new BrokerAccess(capi.preparedOptions()).endpoint();
    print(users -> endpoint.clientSettings(users.create(name, roles), format).strip());
  }

  @Command(description = "Lists the users with their roles.", mixinStandardHelpOptions = true)
  void list() {
    print(users -> table(users.list()));
  }

  @Command(
      description = "Deletes a user. Its open connections lose their access too.",
      mixinStandardHelpOptions = true)
  void revoke(@Parameters(paramLabel = "NAME", description = "The user's name.") String name) {
    print(users -> {
      users.revoke(name);
      return "The Kafka user %s is revoked.".formatted(name);
    });
  }

  private static String table(List<TopicUsers.TopicUser> users) {
    int width = users.stream().mapToInt(user -> user.login().length()).max().orElse(5);
    String row = "%-" + width + "s  %-" + width + "s  %s";
    return Stream.concat(
            Stream.of(row.formatted("NAME", "LOGIN", "ROLES")),
            users.stream()
                .map(user ->
                    row.formatted(
                        user.name(),
                        user.login(),
                        user.roles().stream()
                            .map(TopicRole::name)
                            .collect(Collectors.joining(",")))))
        .collect(Collectors.joining("\n"));
  }

  private void print(Function<TopicUsers, String> action) {
    BrokerAccess broker = new BrokerAccess(capi.preparedOptions());
    if (!broker.isEmbedded()) {
      throw new Failure(
          "This command manages only the embedded Kafka broker, but you use your own Kafka.",
          "Create the user with your Kafka's own tools. docs/guide/topic-users.md lists the ACLs.");
    }
    if (!broker.requiresLogin()) {
      throw new Failure(
          "The broker does not require authentication, so it has no users.",
          "Set %s=true in capi.properties, and restart the management plane."
              .formatted(AccessSettings.SECURE));
    }
    String text =
        new KafkaBroker()
            .with(
                capi,
                client -> {
                  try (Admin admin = Admin.create(new HashMap<String, Object>(client))) {
                    return action.apply(new TopicUsers(admin, KafkaPrefix.of(client)));
                  }
                });
    capi.terminal().line(text);
  }
}
