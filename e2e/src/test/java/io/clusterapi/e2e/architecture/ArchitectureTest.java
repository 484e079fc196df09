package io.clusterapi.e2e.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The rules for the production code of every module. A new module needs no entry here. */
class ArchitectureTest {
  private static final Path ROOT =
      Path.of(System.getProperty("capi.root", "..")).toAbsolutePath().normalize();
  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

  /** The types of an API group stay together, however many they are. */
  private static final Pattern API_TYPES =
      Pattern.compile(".*/model/(core|operations|infrastructure/\\w+)");

  private static final String SIMULATION = "e2e/simulation";

  private static final Set<String> WITHOUT_QUARKUS =
      Set.of(
          "schemas",
          "libs/archive",
          "libs/failure",
          "libs/mirror",
          "libs/planning",
          "libs/postgres-client",
          "libs/resource-model",
          "libs/rollout",
          "libs/safety",
          "libs/text",
          "libs/topology",
          "libs/waiting",
          "libs/workload-client",
          "clusterctl",
          "simulator");

  /** Code that decides. It must decide the same when it runs again after a crash. */
  private static final DescribedPredicate<JavaClass> PLANNING =
      resideInAnyPackage(
              "io.clusterapi..planning..",
              "io.clusterapi.*.lifecycle..",
              "io.clusterapi.loop.plan..",
              "io.clusterapi.provider.part..",
              "io.clusterapi.topology.plan..")
          // These two drive planners in tests.
          .and(not(nameMatching("io.clusterapi.planning.(FixedPoint|ManualClock).*")));

  private static final String[] INPUT_AND_OUTPUT = {
    "io.clusterapi.*.cloud..",
    "io.clusterapi.*.operation..",
    "io.clusterapi.loop.persistence..",
    "io.clusterapi.loop.runtime..",
    "io.quarkus..",
    "io.smallrye..",
    "io.vertx..",
    "jakarta..",
    "java.net.http..",
    "java.nio.file..",
    "java.sql..",
    "java.util.concurrent..",
    "org.apache.kafka..",
    "org.eclipse.microprofile..",
    "software.amazon..",
  };

  private static List<String> modules;
  private static JavaClasses classes;

  /** The folder of the module of each class, by the name of the class. */
  private static Map<String, String> moduleOf;

  @BeforeAll
  static void readClasses() {
    modules =
        modulesBelow(ROOT)
            .filter(module -> Files.isDirectory(module.resolve("src/main/java")))
            .map(module -> ROOT.relativize(module).toString())
            .toList();
    List<Path> folders =
        modules.stream().map(module -> ROOT.resolve(module).resolve("target/classes")).toList();
    assertThat(folders)
        .as("compiled modules; e2e/pom.xml must have each module built first")
        .allMatch(Files::isDirectory);
    classes = new ClassFileImporter().importPaths(folders);
    moduleOf = new HashMap<>();
    for (JavaClass type : classes) {
      String file = ROOT.relativize(Path.of(type.getSource().orElseThrow().getUri())).toString();
      moduleOf.put(type.getName(), file.substring(0, file.indexOf("/target/")));
    }
  }

  /** The other tests of this JVM need the memory. */
  @AfterAll
  static void forgetClasses() {
    classes = null;
    moduleOf = null;
  }

  @Test
  void packagesFormNoCycles() {
    slices()
        .matching("io.clusterapi.(**)")
        .should()
        .beFreeOfCycles()
        .because("packages that need each other are one package")
        .check(classes);
  }

  @Test
  void noPackageHasMoreThanFortyFiles() {
    Map<Path, Long> sizes =
        modules.stream()
            .flatMap(module -> sourcesBelow(module + "/src/main/java").stream())
            .filter(file -> !file.endsWith("package-info.java"))
            .map(file -> ROOT.relativize(file.getParent()))
            .filter(folder -> !API_TYPES.matcher(folder.toString()).matches())
            .collect(Collectors.groupingBy(folder -> folder, Collectors.counting()));

    assertThat(sizes.entrySet())
        .filteredOn(size -> size.getValue() > 40)
        .as("large packages; give each of their features a package")
        .isEmpty();
  }

  @Test
  void noProductionFileHasMoreThanFiveHundredLines() {
    assertThat(modules.stream().flatMap(module -> sourcesBelow(module + "/src/main/java").stream()))
        .filteredOn(file -> read(file).lines().count() > 500)
        .as("long files; give each of their jobs a class")
        .isEmpty();
  }

  @Test
  void theGatewaysProductsDoNotUseEachOther() {
    slices()
        .matching("io.clusterapi.gateway.(http|page|host|plan|intake)..")
        .should()
        .notDependOnEachOther()
        .because("only the classes of io.clusterapi.gateway itself join them into one process")
        .check(classes);
  }

  @Test
  void packagesAreNamedAfterTheirContent() {
    noClasses()
        .should()
        .resideInAnyPackage("..util..", "..common..", "..impl..", "..dto..", "..manager..")
        .because("such names do not say which classes belong there")
        .check(classes);
  }

  @Test
  void callsAreSharedBySharedAnswer() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .haveFullyQualifiedName("io.smallrye.mutiny.groups.UniMemoize")
        .because("memoize() may deliver an item before the subscription")
        .check(classes);
  }

  @Test
  void oneFactoryCreatesTheClientsForOutsideServers() {
    Pattern creation =
        Pattern.compile(
            ".*(Vertx\\.(createHttpClient|httpClientBuilder)|WebClient\\.create"
                + "|HttpClient\\.(newBuilder|newHttpClient|builder|create)|URL\\.openConnection"
                + "|(HttpClientCodec|jose4j\\.http\\.Get)\\.<init>)\\(.*");
    assertThat(
            classes.stream()
                .filter(type ->
                    moduleOf.get(type.getName()).matches("(libs|services)/(?!workload-client).*"))
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(call -> creation.matcher(call.getTarget().getFullName()).matches())
                .map(call -> call.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", "")))
        .as("classes that create an HTTP client; use HttpClients, which has the proxy and the CAs")
        .containsOnly(
            "HttpClients",
            // Adapters that configure the AWS SDK from HttpClients.
            "ProxiedAsyncHttpClient",
            "ProxiedHttpClient",
            // Derived from the Kubernetes client, which its kubeconfig configures.
            "HostApi",
            // Calls between the services.
            "InternalTls",
            "RestoreRoute",
            // The container engine's socket file, and the mirror, which has no Vert.x.
            "EngineHttp",
            "Registry");
  }

  @Test
  void planningDoesNoInputOrOutput() {
    noClasses()
        .that(PLANNING)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(INPUT_AND_OUTPUT)
        .because("acts on the outside are operations: stored before they are tried")
        .check(classes);
  }

  @Test
  void planningUsesNoClockAndNoChance() {
    noClasses()
        .that(PLANNING)
        .should()
        .callMethod(Instant.class, "now")
        .orShould()
        .callMethod(UUID.class, "randomUUID")
        .orShould()
        .callMethod(Math.class, "random")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(Clock.class)
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(Random.class)
        .because("time is part of the snapshot, and names derive from UIDs, so that plans repeat")
        .check(classes);
  }

  @Test
  void modulesUseOnlyTheModulesBelowThem() {
    Stream<String> forbidden =
        classes.stream()
            .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .filter(use -> {
              String used = moduleOf.get(use.getTargetClass().getName());
              return used != null && !mayUse(moduleOf.get(use.getOriginClass().getName()), used);
            })
            .map(use -> use.getDescription());

    assertThat(forbidden).isEmpty();
  }

  @Test
  void theSimulationDecidesNothingAndTheProductDoesNotKnowIt() {
    noClasses()
        .that(
            describe("are the simulation", type -> moduleOf.get(type.getName()).equals(SIMULATION)))
        .should()
        .dependOnClassesThat(
            PLANNING.or(
                resideInAnyPackage(
                    "io.clusterapi.model..",
                    "io.clusterapi.rollout..",
                    "io.clusterapi.waiting..",
                    "io.clusterapi.safety..",
                    "io.clusterapi.archive..")))
        .because("a second runtime with decisions of its own could pass where the product fails")
        .check(classes);
    assertThat(modules)
        .filteredOn(module -> module.matches("(libs|services)/.*|schemas|clusterctl"))
        .flatMap(module -> sourcesBelow(module + "/src/main/java"))
        .as("sources of the product")
        .noneMatch(file -> read(file).matches("(?s).*(capi|clusterapi)\\.simulation.*"));
  }

  @Test
  void simulatedCodeUsesOnlyThreadsThatTheSimulationSchedules() {
    noClasses()
        .that(
            describe(
                "run in the simulation",
                type -> !Set.of("benchmarks", SIMULATION).contains(moduleOf.get(type.getName()))))
        .should()
        .dependOnClassesThat(nameMatching(".*(ForkJoin|VirtualThread).*"))
        .orShould()
        .callMethodWhere(target(nameMatching("newWorkStealingPool|ofVirtual|.*VirtualThread.*")))
        .because("such threads would run outside the simulation's order and time")
        .check(classes);
  }

  @Test
  void backgroundWorkNamesItsExecutor() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.clusterapi.simulation..")
        .should()
        .callMethod(CompletableFuture.class, "runAsync", Runnable.class)
        .orShould()
        .callMethod(CompletableFuture.class, "supplyAsync", Supplier.class)
        .orShould()
        .callMethod(CompletableFuture.class, "delayedExecutor", long.class, TimeUnit.class)
        .because("on JDK 25 and two cores, the default pool has one thread, which timers also need")
        .check(classes);
  }

  @Test
  void countersExistFromTheStart() {
    noClasses()
        .that()
        .areAnnotatedWith("jakarta.enterprise.context.ApplicationScoped")
        .and()
        .areNotAnnotatedWith("io.quarkus.runtime.Startup")
        .should()
        .dependOnClassesThat()
        .haveFullyQualifiedName("io.micrometer.core.instrument.Counter")
        .because(
            "such a bean is made at its first use, and Prometheus sees no increase of a new series")
        .check(classes);
  }

  @Test
  void plainModulesDoNotUseQuarkus() {
    noClasses()
        .that(
            describe(
                "run without Quarkus",
                type -> WITHOUT_QUARKUS.contains(moduleOf.get(type.getName()))))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.quarkus..", "jakarta.enterprise..")
        .check(classes);
  }

  @Test
  void everyServiceTestsItsHttpApi() {
    assertThat(modules)
        .filteredOn(
            module -> read(ROOT.resolve(module + "/pom.xml")).contains("quarkus-maven-plugin"))
        .as("services; a test of each extends HttpApiContract or uses REST Assured itself")
        .isNotEmpty()
        .allMatch(module -> testsMention(module, "extends HttpApiContract", "io.restassured"));
  }

  @Test
  void onlyItsProviderNamesAManagedService() {
    Pattern name =
        Pattern.compile(
            "(?<![A-Z])[EA]KS(?![A-Z_])|\\b[ea]ks(?![a-z])|[EA]ks[A-Z]|EKSConfig|(AWS|Azure|ASO\\)?\\??)Managed|Fargate|Nodeadm");
    assertThat(
            modules.stream()
                .filter(
                    module -> module.matches("libs/.*|services/(?!provider-).*|schemas|clusterctl"))
                .flatMap(module -> sourcesBelow(module + "/src/main").stream())
                .flatMap(file ->
                    read(file)
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.startsWith("/") && !line.startsWith("*"))
                        .filter(name.asPredicate())
                        .map(line -> file.getFileName() + ": " + line)))
        .as("code that names EKS or AKS; let the provider's descriptor carry the fact")
        .isEmpty();
  }

  @Test
  void eachOutputEscapesControlCharactersInOnePlace() {
    assertThat(findSources("clusterctl|deploy/local|(libs|services)/.*", "System\\.(out|err)\\b"))
        .as("files that print; use Terminal or a logger, which escape control characters")
        .containsOnly("Terminal.java");
    assertThat(findSources("(libs|services)/.*", "\"cells\""))
        .as("files that fill a server-side table; use Tables.setCells")
        .containsOnly("Tables.java");
    assertThat(findSources("clusterctl", "\\.out\\(\\)\\s*\\.print\\w*\\([^;]*(YamlText|toYaml)"))
        .as("files that escape YAML, which changes its values; use Terminal.data")
        .isEmpty();
  }

  private static List<String> findSources(String module, String text) {
    Pattern pattern = Pattern.compile(text);
    return modules.stream()
        .filter(one -> one.matches(module))
        .flatMap(one -> sourcesBelow(one + "/src/main/java").stream())
        .filter(file -> pattern.matcher(read(file)).find())
        .map(file -> file.getFileName().toString())
        .toList();
  }

  @Test
  void onlyOnePackageDecidesWhatIsSecret() {
    // A rule needs a placeholder for the hidden text, or a pattern that finds a password.
    Pattern rule =
        Pattern.compile(
            "(?i)\"[^\"\\n]*(\\*{3}|(?<!\\w)[(\\[<](hidden|masked|redacted)[)\\]>]|passw\\(|password=\\.)");

    assertThat(
            modules.stream()
                .filter(module -> !module.equals("simulator"))
                .flatMap(module -> sourcesBelow(module + "/src/main/java").stream())
                .filter(file -> rule.matcher(read(file)).find())
                .map(file -> file.getFileName().toString()))
        .as("files with a rule for secrets; extend these two instead of adding one")
        .containsExactlyInAnyOrder("FieldRedaction.java", "TextRedaction.java");
  }

  @Test
  void onlyTheAnswerToTheWriterQuotesAnInvalidValue() {
    Pattern quoting =
        Pattern.compile(".*\\.(FieldError|AdmissionRefused)\\.(answer|message|value|detail)\\(\\)");

    assertThat(
            classes.stream()
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(call -> quoting.matcher(call.getTarget().getFullName()).matches())
                .map(call -> call.getOriginOwner().getSimpleName()))
        .containsOnly("FieldError", "AdmissionRefused", "ApiFailure", "Proposal", "Imported");
  }

  @Test
  void servicesWriteNoLogAndNoSpanPastTheRuleForSecrets() {
    noClasses()
        .that(
            describe(
                "run in a service",
                type -> moduleOf.get(type.getName()).matches("(libs|services)/.*")))
        .and()
        .resideOutsideOfPackage("io.clusterapi.loop.trace")
        .should()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .orShould()
        .dependOnClassesThat()
        .resideInAPackage("io.opentelemetry..")
        .because("LogRedaction sees only log entries, and ExportedTraces only its own spans")
        .check(classes);
  }

  private static boolean mayUse(String user, String used) {
    if (user.equals(used) || user.equals("benchmarks") || user.equals(SIMULATION)) {
      return true;
    }
    if (user.equals("libs/planning") || user.equals("schemas")) {
      return false;
    }
    if (used.equals("schemas") || used.startsWith("libs/") || used.endsWith("/api")) {
      return true;
    }
    return user.equals("deploy/local") && Set.of("clusterctl", "deploy/embedded").contains(used);
  }

  private static Stream<Path> modulesBelow(Path parent) {
    return MODULE
        .matcher(read(parent.resolve("pom.xml")))
        .results()
        .map(match -> parent.resolve(match.group(1)).normalize())
        .flatMap(module -> Stream.concat(Stream.of(module), modulesBelow(module)));
  }

  private static boolean testsMention(String module, String... texts) {
    return sourcesBelow(module + "/src/test/java").stream()
        .map(ArchitectureTest::read)
        .anyMatch(source -> Stream.of(texts).anyMatch(source::contains));
  }

  private static List<Path> sourcesBelow(String folder) {
    try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
      return files.filter(file -> file.toString().matches(".*\\.(java|js)")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
