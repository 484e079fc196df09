package io.clusterapi.e2e.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.clusterapi.e2e.stack.Settings;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** No client of Kafka can forget {@code capi.kafka.prefix} (ADR 0101). */
class KafkaPrefixRulesTest {
  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

  /** Each is "CALLER TARGET". */
  private static final List<String> CALLS = new ArrayList<>();

  private static final List<String> SETTINGS = new ArrayList<>();

  @BeforeAll
  static void readModules() throws IOException {
    List<URL> users = new ArrayList<>();
    for (Path file : compiledFiles(Settings.root())) {
      if (file.toString().endsWith(".properties")) {
        SETTINGS.addAll(Files.readAllLines(file));
      } else if (Files.readString(file, StandardCharsets.ISO_8859_1)
          .contains("org/apache/kafka/clients/")) {
        users.add(file.toUri().toURL());
      }
    }
    new ClassFileImporter()
        .importUrls(users).stream()
            .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
            .forEach(call ->
                CALLS.add(
                    call.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", "")
                        + " "
                        + call.getTarget().getFullName()));
  }

  @Test
  void oneFactoryCreatesConsumersAndProducers() {
    assertThat(callersOf("(consumer\\.Kafka(Share)?Consumer|producer\\.KafkaProducer)\\.<init>"))
        .as("classes that create a client; use PrefixedClients, which applies the prefix")
        .containsOnly("PrefixedClients");
  }

  @Test
  void fewClassesPassNamesToAnAdminClient() {
    assertThat(callersOf("admin\\.Admin(Client)?\\.(?!create\\(|close|listGroups)\\w+"))
        .as("classes that administer Kafka; each has to apply KafkaPrefix itself")
        .containsOnly(
            "ChannelPermissions",
            "ConsumerLag",
            "CopyTopics",
            "KafkaSetup",
            "Predecessors",
            "RecordLimits",
            "TopicCheck",
            "TopicCreation",
            "TopicRepair",
            "TopicUsers");
  }

  /** ChannelPrefix does the rest for every channel. */
  @Test
  void onlyTheSubscriptionsOfChannelsSpellOutThePrefix() {
    assertThat(SETTINGS)
        .filteredOn(line -> line.startsWith("mp.messaging."))
        .isNotEmpty()
        .allSatisfy(line ->
            assertThat(line.matches(".*=\\$\\{capi\\.kafka\\.prefix:}[^,]+"))
                .as("whether the prefix belongs in %s", line)
                .isEqualTo(line.matches("mp\\.messaging\\.incoming\\.[\\w-]+\\.topics?=.*")));
  }

  private static List<String> callersOf(String member) {
    return CALLS.stream()
        .filter(call -> call.matches("\\w+ org\\.apache\\.kafka\\.clients\\." + member + "\\(.*"))
        .map(call -> call.substring(0, call.indexOf(' ')))
        .toList();
  }

  /** The benchmarks start their own stacks, which have no prefix. */
  private static List<Path> compiledFiles(Path module) throws IOException {
    List<Path> found = new ArrayList<>();
    Path classes = module.resolve("target/classes");
    if (Files.isDirectory(classes) && !module.endsWith("benchmarks")) {
      try (Stream<Path> files = Files.walk(classes)) {
        files
            .filter(file -> file.toString().matches(".*\\.(class|properties)"))
            .forEach(found::add);
      }
    }
    for (var child :
        MODULE.matcher(Files.readString(module.resolve("pom.xml"))).results().toList()) {
      found.addAll(compiledFiles(module.resolve(child.group(1))));
    }
    return found;
  }
}
