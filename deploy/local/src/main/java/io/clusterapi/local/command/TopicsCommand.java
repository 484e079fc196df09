package io.clusterapi.local.command;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.HorizontalAlign;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import io.clusterapi.local.ExternalServers;
import io.clusterapi.local.Options;
import io.clusterapi.local.access.KafkaRequirements;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.settings.SettingCatalog;
import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.generation.AsyncApi;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "topics",
    description = "Prints the topics and ACLs that the services need in your own Kafka.",
    mixinStandardHelpOptions = true)
final class TopicsCommand implements Runnable {
  /** The forms of the output. */
  enum Output {
    table,
    json,
    asyncapi
  }

  @ParentCommand private Capi capi;

  @Option(
      names = "--infrastructure",
      split = ",",
      paramLabel = "PROVIDER",
      description = "Comma-separated providers. Default: the installed providers, or aws.")
  private List<String> chosen = List.of();

  @Option(
      names = "--bridge",
      description =
          "Also lists the topics and ACLs for bridge-svc, a service that runs only on Kubernetes.")
  private boolean bridge;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Overrides a setting of capi.properties, such as capi.kafka.prefix=staging.")
  private Map<String, String> overrides = Map.of();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "table|json|asyncapi",
      defaultValue = "table",
      description =
          "Output format. asyncapi prints the AsyncAPI document, with your capi.kafka.prefix in"
              + " the topic names.")
  private Output output;

  @Override
  public void run() {
    overrides.forEach(TopicsCommand::check);
    Options options =
        capi.installation()
            .map(Installation::options)
            .orElseGet(() -> Options.of(capi.project(), capi.settings()));
    Function<String, Optional<String>> settings =
        key ->
            Optional.ofNullable(overrides.get(key))
                .or(() -> new ExternalServers(options).find(key))
                .filter(value -> !value.isEmpty());
    try {
      KafkaRequirements needed = KafkaRequirements.of(providers(options), bridge, settings);
      Optional<String> principal =
          settings.apply("capi.kafka.username").map(name -> "User:" + name);
      capi.terminal()
          .data(
              switch (output) {
                case table -> table(needed, principal);
                case json -> json(needed, principal);
                case asyncapi -> AsyncApi.yaml(KafkaPrefix.read(settings)).strip();
              });
    } catch (WrongSetting e) {
      throw new Failure(e.getMessage(), "");
    }
  }

  private static void check(String key, String value) {
    SettingCatalog.findProblem(key, value)
        .ifPresent(problem -> {
          throw new Failure("--set: " + problem, "");
        });
  }

  private List<String> providers(Options options) {
    if (!chosen.isEmpty()) {
      return UpCommand.expand(chosen);
    }
    List<String> installed =
        Stream.concat(
                options.components().stream()
                    .map(Component::infrastructure)
                    .flatMap(Optional::stream),
                options.state().infrastructures().stream())
            .filter(name -> Component.named("provider-" + name).isPresent())
            .distinct()
            .toList();
    return installed.isEmpty() ? List.of(UpCommand.WHEN_NONE_IS_CHOSEN) : installed;
  }

  private static String json(KafkaRequirements needed, Optional<String> principal) {
    ObjectMapper json = new ObjectMapper();
    ObjectNode document = json.createObjectNode();
    ArrayNode topics = document.putArray("topics");
    for (NewTopic topic : needed.topics()) {
      topics
          .addObject()
          .put("name", topic.name())
          .put("partitions", topic.numPartitions())
          .put("replicationFactor", topic.replicationFactor())
          .set("config", json.valueToTree(new TreeMap<>(topic.configs())));
    }
    principal.ifPresent(name -> document.put("principal", name));
    document.set("acls", json.valueToTree(needed.acls()));
    return document.toPrettyString();
  }

  private static String table(KafkaRequirements needed, Optional<String> principal) {
    Stream<List<String>> topics =
        needed.topics().stream()
            .map(topic ->
                List.of(
                    topic.name(),
                    Integer.toString(topic.numPartitions()),
                    topic.replicationFactor() < 0
                        ? "default"
                        : Short.toString(topic.replicationFactor()),
                    new TreeMap<>(topic.configs())
                        .entrySet().stream()
                            .map(Object::toString)
                            .collect(Collectors.joining(","))));
    Stream<List<String>> acls =
        needed.acls().stream()
            .map(acl ->
                List.of(
                    acl.resourceType(),
                    acl.patternType(),
                    acl.name(),
                    String.join(",", acl.operations())));
    return "Create these %d topics:\n%s\n\nAllow %s these operations:\n%s"
        .formatted(
            needed.topics().size(),
            align(List.of("TOPIC", "PARTITIONS", "REPLICAS", "SETTINGS"), topics),
            principal.orElse("the services' user"),
            align(List.of("RESOURCE", "PATTERN", "NAME", "OPERATIONS"), acls));
  }

  private static String align(List<String> headers, Stream<List<String>> rows) {
    Column[] columns =
        headers.stream()
            .map(header ->
                new Column()
                    .header(header)
                    .headerAlign(HorizontalAlign.LEFT)
                    .dataAlign(HorizontalAlign.LEFT)
                    .maxWidth(Integer.MAX_VALUE))
            .toArray(Column[]::new);
    return AsciiTable.getTable(
            AsciiTable.NO_BORDERS, columns, rows.map(List::toArray).toArray(Object[][]::new))
        .lines()
        .map(String::stripTrailing)
        .collect(Collectors.joining("\n"));
  }
}
