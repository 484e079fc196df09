package io.clusterapi.azure.aks;

import static io.clusterapi.azure.aks.AksFixture.agentPool;
import static io.clusterapi.azure.aks.AksFixture.cluster;
import static io.clusterapi.azure.aks.AksFixture.group;
import static io.clusterapi.azure.aks.AksFixture.holder;
import static io.clusterapi.azure.aks.AksFixture.network;
import static io.clusterapi.azure.aks.AksFixture.subnet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.AzureFixture;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedCluster;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedControlPlane;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.contract.CheckContract;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class AksCheckTest extends CheckContract<AgentPoolFixture> {
  private static final String PLANE = "AzureASOManagedControlPlane spec.";
  private static final String LOGIN = PLANE + "resources[0].metadata.annotations";
  private static final String DATA = "Microsoft.ContainerService/managedClusters/*";
  private static final String JOIN = "Microsoft.Network/virtualNetworks/subnets/join/action";
  private static final String IN_SUBNET =
      "vnetSubnetReference: {group: network.azure.com, kind: VirtualNetworksSubnet, name: nodes}";

  AksCheckTest() {
    super(new AgentPoolFixture(), "login:POST token|.*:GET .*");
  }

  @Override
  protected CloudCheck cloudCheck(Surroundings around) {
    return fixture.cloudCheck(around);
  }

  /** Both arguments are further fields, which replace the usual ones. */
  private static List<HasMetadata> files(String ofCluster, String ofPool) {
    return new ArrayList<>(
        List.of(
            holder(AzureASOManagedCluster.class, "demo", group(), network("demo"), subnet("demo")),
            holder(AzureASOManagedControlPlane.class, "demo", cluster("demo", ofCluster)),
            agentPool("demo", "system", "mode: System, " + ofPool)));
  }

  /** An account spells a Secret as "Secret NAMESPACE/NAME". This one exists, and would work. */
  @ParameterizedTest
  @ValueSource(strings = {"AzureCluster", "AzureManagedControlPlane"})
  void anIdentityRefThatSpellsASecretNeitherChecksNorChangesNorDeletes(String kind) {
    ProviderRun run = provisioned(withIdentity(kind).toArray(HasMetadata[]::new));
    run.during(Duration.ofMinutes(1));
    Map<String, Integer> before = cloud.simulator().faults().calls();

    assertThat(
            check(
                    withIdentity(kind).stream()
                        .map(one -> one.getKind().equals(kind) ? namingTheSecret(one) : one)
                        .toList())
                .toString())
        .contains("is missing or does not allow");
    run.snapshot().put(namingTheSecret(run.clusterObject()));
    IntStream.range(0, 20).forEach(_ -> run.tick());
    run.deleteCluster();
    IntStream.range(0, 20).forEach(_ -> run.tick());

    assertThat(run.gone()).isFalse();
    assertThat(cloud.simulator().faults().calls()).isEqualTo(before);
  }

  private List<HasMetadata> withIdentity(String kind) {
    return kind.equals("AzureCluster")
        ? List.of(
            AzureFixture.object(AzureClusterIdentity.class, AzureFixture.IDENTITY),
            AzureFixture.object(AzureCluster.class, AzureFixture.CLUSTER))
        : AzureManagedFiles.cluster("version: " + fixture.version(), "");
  }

  private static HasMetadata namingTheSecret(HasMetadata object) {
    ObjectNode tree = Mapper.toTree(object);
    tree.withObject("/spec/identityRef")
        .put("namespace", "Secret default")
        .put("name", AksFixture.SECRET);
    return Mapper.fromTree(tree, object.getClass());
  }

  @Test
  void aWrongPasswordEndsTheCheck() {
    fixture.setCredential("AZURE_CLIENT_SECRET", "mistyped");
    assertEnded(check(), LOGIN, "aso-credential");
  }

  private static void assertEnded(List<Finding> findings, String place, String words) {
    assertFailed(findings.subList(0, 1), place, words);
    assertUnknown(findings.subList(1, findings.size()), Subjects.CLOUD, "skipped");
  }

  @Test
  void mistakesThatSpanObjectsEndTheCheck() {
    assertEnded(
        check(files("owner: {name: lost}", "")),
        PLANE + "resources[0].spec.owner",
        "ResourceGroup lost");
    assertEnded(
        check(files("", IN_SUBNET.replace("nodes", "lost"))),
        "AzureASOManagedMachinePool spec.resources[0]",
        "VirtualNetworksSubnet lost");
    assertEnded(check(files("", "mode: User")), "AzureASOManagedControlPlane ", "mode System");
    assertEnded(
        check(files("", "").subList(1, 3)),
        "Cluster spec.infrastructureRef",
        "AzureASOManagedCluster");
  }

  @Test
  void aMissingRightCountsOnlyWithItsFeature() {
    String assign = "Microsoft.ManagedIdentity/userAssignedIdentities/assign/action";
    assertThat(check(files(AksPolicyTest.ASSIGNED + ", " + AksPolicyTest.ENTRA, IN_SUBNET)))
        .isEmpty();
    withheld.addAll(List.of(JOIN, assign, DATA));

    assertThat(check(files("", ""))).isEmpty();
    assertFailed(check(files("", IN_SUBNET)), LOGIN, JOIN);
    assertUnknown(check(files(AksPolicyTest.ASSIGNED, "")), Subjects.RIGHTS, assign);
    assertFailed(
        check(files(AksPolicyTest.ENTRA, "")),
        PLANE + "resources[0].spec.disableLocalAccounts",
        DATA);
    assertUnknown(
        check(
            files(
                "disableLocalAccounts: true, aadProfile: {managed: true, adminGroupObjectIDs: [admins]}",
                "")),
        Subjects.RIGHTS,
        "is a member of a group");
  }

  @Test
  void aNewSubscriptionIsReportedAndNotRegistered() {
    fixture.setCredential("AZURE_SUBSCRIPTION_ID", "00000000-0000-0000-0000-000000000011");
    assertThat(check())
        .allMatch(finding -> finding.result() == Finding.Result.UNKNOWN)
        .map(Finding::subject)
        .contains(Subjects.REGISTRATION);
  }

  @Test
  void theRegionMustOfferVersionSizeAndZone() {
    String size = "AzureASOManagedMachinePool spec.resources[0].spec.vmSize";
    assertThat(check("AzureASOManagedControlPlane", "version: '1.35'")).isEmpty();
    assertFailed(
        check("AzureASOManagedControlPlane", "version: v1.35.99"),
        PLANE + "version",
        "does not offer 1.35.99");
    assertFailed(check(files("", "vmSize: Standard_Z9")), size, "Standard_Z9");
    assertFailed(
        check(files("location: westus", "availabilityZones: ['2']")),
        size,
        "does not offer zone 2");
    assertFailed(
        check(files("", "vmSize: Standard_A4_v2, osDiskType: Ephemeral")), size, "osDiskType");
  }

  @Test
  void theQuotaMustHoldTheFirstNodes() {
    limit("cores", 6);
    List<HasMetadata> withSpot = files("", "");
    withSpot.add(agentPool("demo", "spot", "mode: User, scaleSetPriority: Spot"));
    assertThat(check(withSpot)).isEmpty();
    assertFailed(
        check(files("", "enableAutoScaling: true, minCount: 4, maxCount: 9")),
        "MachinePool spec.replicas",
        "needs 8 more");
  }

  @Test
  void aResourceThatIsOnlyUsedMustExist() {
    String id = ArmType.SUBNET.id(AksFixture.SUBSCRIPTION_ID, "hub", "hub/lost");
    assertFailed(
        check(files("", "vnetSubnetReference: {armId: %s}".formatted(id))),
        "AzureASOManagedMachinePool spec.resources[0].spec.vnetSubnetReference",
        id);

    ObjectNode skipped = group();
    skipped
        .withObject("/metadata/annotations")
        .put("serviceoperator.azure.com/reconcile-policy", "skip");
    List<HasMetadata> objects = files("", "");
    objects.set(0, holder(AzureASOManagedCluster.class, "demo", skipped));
    assertFailed(
        check(objects), "AzureASOManagedCluster spec.resources[0].metadata.name", "does not exist");
  }

  @Test
  void aRunningClusterOwnsItsNamesAndANamesakeDoesNot() {
    List<HasMetadata> objects = files("", "");
    ((AzureASOManagedControlPlane) objects.get(1)).getSpec().version = fixture.version();
    ProviderRun run = provisioned(objects.toArray(HasMetadata[]::new));

    assertThat(checkStored(run)).isEmpty();
    assertThat(check(files("", "")))
        .hasSize(3)
        .allMatch(finding ->
            finding.result() == Finding.Result.FAILED
                && finding.found().contains("does not belong"));
  }

  @Test
  void theDeprecatedKindsGetFindingsInTheirOwnFields() {

    assertThat(check(AzureManagedFiles.cluster("", ""))).isEmpty();
    assertFailed(
        check(AzureManagedFiles.cluster("", "sku: Standard_Z9")),
        "AzureManagedMachinePool spec.sku",
        "Standard_Z9");
    assertFailed(
        check(AzureManagedFiles.cluster("version: v1.35.99", "")),
        "AzureManagedControlPlane spec.version",
        "1.35.99");
    assertEnded(
        check(AzureManagedFiles.cluster("identityRef: {name: id, namespace: other}", "")),
        "AzureManagedControlPlane spec.identityRef",
        "other/id");
    assertFailed(
        check(AzureManagedFiles.cluster("", "subnetName: lost")),
        "AzureManagedMachinePool spec.subnetName",
        "lost");
    withheld.add(JOIN);
    assertFailed(
        check(AzureManagedFiles.cluster("", "")),
        "AzureManagedControlPlane spec.identityRef",
        JOIN);
  }
}
