package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code clusterctl check} on a stack of its own, so that each call to a cloud is a check's. */
@Tag("ci")
@Simulated
class CheckTest {
  private static final String READS =
      "login:POST token|vsphere:Log(in|out)|\\w+:(GET |Describe|Get|Simulate|List|Read|Retrieve|Find|Has).*";

  private static Stack stack;

  @BeforeAll
  static void start() {
    List<String> providers = new ArrayList<>(Component.infrastructures());
    providers.add("docker");
    stack =
        Stack.start(
            Path.of("target", "check-" + ProcessHandle.current().pid()),
            providers,
            Map.of(),
            options ->
                options.withServiceSettings(
                    Map.of(
                        "capi.docker.pull",
                        "false",
                        "capi.docker.host",
                        "tcp://127.0.0.1:"
                            + options.ports().get(Component.SIMULATOR)
                            + "/docker")));
  }

  @AfterAll
  static void stop() {
    if (stack != null) {
      stack.close();
    }
  }

  @AfterEach
  void theCloudsWereOnlyReadAndNoClusterWasStored() throws Exception {
    try (SimulatedClouds clouds = new SimulatedClouds(stack)) {
      assertThat(clouds.calls()).isNotEmpty().allMatch(call -> call.matches(READS));
    }
    assertThat(
            stack
                .api()
                .list("cluster.x-k8s.io/v1beta2", "Cluster", user().cluster().namespace())
                .items())
        .isEmpty();
  }

  static Stream<Arguments> flavors() {
    return Stream.concat(
        ProviderCatalog.all().stream()
            .flatMap(one -> one.flavors().stream().map(flavor -> Arguments.of(one.name(), flavor))),
        Stream.of(Arguments.of("eks", "classy"), Arguments.of("eks", "pooled")));
  }

  @ParameterizedTest
  @MethodSource("flavors")
  void eachFlavorPasses(String provider, String flavor) throws IOException {
    assertThat(check(file(provider, flavor), 0)).contains(" 0 failed, 0 unknown");
  }

  /** Each row plants one mistake into a flavor, by a regular expression. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
"""
aws | | "sshKeyName":"[^"]*" | "sshKeyName":"lost" | key-pair | spec.template.spec.sshKeyName
aws | | "instanceType":"[^"]*" | "instanceType":"m0.huge" | instance-type | spec.template.spec.instanceType
aws | | "instanceType": | "ami":{"id":"ami-00000bad"},$0 | image | spec.template.spec.ami.id
aws | | "vpc":[{] | "subnets":[{"id":"subnet-00000bad"}],$0"id":"vpc-00000bad", | network | spec.network.vpc.id
aws | topology | "[a-z0-9]+[.]large" | "m0.huge" | instance-type | spec.topology.variables
azure | | "clientID":"[^"]*" | "clientID":"00000000-0000-0000-0000-000000000bad" | credentials | spec.identityRef
azure | | "vmSize":"[^"]*" | "vmSize":"Standard_Z9" | instance-type | spec.template.spec.vmSize
azure | aks | v1.33.3 | v1.33.99 | version | spec.version
azure | aks | "vmSize":"[^"]*" | "vmSize":"Standard_Z9" | instance-type | spec.resources
azure | | v1.33.3 | v1.33.99 | image | spec.template.spec.image
vsphere | | "template":"[^"]*" | "template":"lost" | template | spec.template.spec.template
vsphere | | "datastore":"[^"]*" | "datastore":"lost" | datastore | spec.template.spec.datastore
vsphere | | "password":"[^"]*" | "password":"d3JvbmdXb3Jk" | credentials | spec.identityRef
maas | | "minCPU":[0-9]+ | "minCPU":999 | machines | spec.template.spec
aws | | "nodes[.]cluster-api[^"]*" | "lost" | role | spec.template.spec.iamInstanceProfile
aws | machinepool | "replicas":1 | "replicas":9 | quota | spec.replicas
aws | topology | "replicas":1 | "replicas":9 | quota | spec.topology.controlPlane
azure | machinepool | "replicas":1 | "replicas":9 | quota | spec.replicas
vsphere | | "networkName":"[^"]*" | "networkName":"lost" | network | spec.template.spec.network.devices
eks | pooled | "amiType": | "roleName":"lost",$0 | role | spec.roleName
eks | classy | m5.large | m0.huge | instance-type | spec.template.spec.instanceType
docker | | v1.33.3 | v1.33.3-missing | image | spec.template.spec.backend.docker.customImage
""")
  void thePlantedMistakeIsFound(
      String provider, String flavor, String right, String wrong, String subject, String field)
      throws Exception {
    SimulatedClouds clouds = new SimulatedClouds(stack);
    for (String vcpus : List.of("L-1216C47A", "cores")) {
      clouds.rule("*", "quota").put("resource", vcpus).put("limit", 20);
    }
    clouds.begin();

    String printed =
        check(file(provider, flavor == null ? "" : flavor).replaceAll(right, wrong), 1);

    assertThat(printed)
        .containsPattern("failed +" + subject + " +\\w+ [\\w.-]+, " + field + ".*\n +\\S.*\n +\\S")
        .doesNotContain("d3JvbmdXb3Jk");
  }

  @ParameterizedTest
  @CsvSource({
    "aws, ec2:RunInstances, ec2:AttachVolume, permissions that the add-ons need",
    "azure, userAssignedIdentities/assign, attachDetachDataDisks, permissions that the add-ons need|Azure accepts",
    "vsphere, Network.Assign, Cns.Searchable, user name includes a domain"
  })
  void aClassWithAddonsGetsItsPermissions(
      String provider, String own, String ofAddons, String finding) throws IOException {
    String file = file(provider, "complete-topology");

    assertThat(user().clusterctl(Map.of(), file, "generate", "policy", "-f", "-").out())
        .contains(own)
        .doesNotContain("roleAssignments/write");
    assertThat(user().clusterctl(Map.of(), file, "generate", "policy", "-f", "-", "--addons").out())
        .contains(ofAddons);
    assertThat(check(file, 0)).containsPattern(finding);
  }

  @Test
  void aVCenterAccountThatTheAddonsShareGetsThePrivilegesOfBoth() throws IOException {
    String file =
        file("vsphere", "complete-topology")
            .replace("addons@vsphere.local", "administrator@vsphere.local");

    assertThat(user().clusterctl(Map.of(), file, "generate", "policy", "-f", "-").out())
        .contains("Cns.Searchable", "Network.Assign");
    assertThat(check(file, 0)).contains("CSI driver has the required privileges");
  }

  @Test
  void aForbiddenQuestionIsNotChecked() throws Exception {
    SimulatedClouds clouds = new SimulatedClouds(stack);
    clouds.rule("servicequotas:*", "error").put("status", 400).put("code", "AccessDeniedException");
    clouds.begin();

    assertThat(check(file("aws", ""), 3))
        .contains("Not checked, because the credentials lack permission", "--features check");
  }

  private static String check(String file, int exitCode) {
    var printed =
        user().clusterctl(Map.of(), file, "check", "-f", "-", "-n", user().cluster().namespace());
    assertThat(printed.code()).as(printed.out() + printed.err()).isEqualTo(exitCode);
    return printed.out();
  }

  private static String file(String provider, String flavor) throws IOException {
    List<ObjectNode> objects =
        provider.equals("eks")
            ? eks("eks-" + flavor)
            : ClassFlavorsTest.generate(user(), provider, "-i", provider, "--flavor=" + flavor);
    return objects.stream().map(ObjectNode::toString).collect(Collectors.joining("\n---\n"));
  }

  /** EKS has no built-in flavor. */
  private static List<ObjectNode> eks(String cluster) throws IOException {
    String text =
        Files.readString(Settings.root().resolve("e2e/src/test/resources/eks-upgrade.yaml"));
    return Manifests.read(text, Limits.DEFAULT).stream()
        .map(ManifestObject::tree)
        .filter(one ->
            !one.path("kind").asText().equals("Cluster")
                || one.at("/metadata/name").asText().equals(cluster))
        .toList();
  }

  private static ClassCluster user() {
    return new ClassCluster(stack, new TestCluster(stack, "checked", "checked"));
  }
}
