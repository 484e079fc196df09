package io.clusterapi.clusterctl.command.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.TestObjects;
import io.clusterapi.clusterctl.command.CommandTest;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeneratePolicyTest extends CommandTest {
  private void write(String file, String... kindsAndSpecs) throws IOException {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < kindsAndSpecs.length; i += 2) {
      text.append(
          "---\n{apiVersion: x.example/v1, kind: %s, metadata: {name: demo}, spec: %s}\n"
              .formatted(kindsAndSpecs[i], kindsAndSpecs[i + 1]));
    }
    Files.writeString(folder.resolve(file), text);
  }

  private String print(String options) {
    assertThat(run(("generate policy " + options).split(" "))).as(err.toString()).isZero();
    return out.toString();
  }

  @Test
  void filesAndFlagsChooseTheFeatures() throws IOException {
    write(
        "cluster.yaml",
        "AWSCluster",
        "{network: {vpc: {ipv6: {}}}, s3Bucket: null, identityRef: {kind: AWSClusterRoleIdentity}}",
        "AWSMachineTemplate",
        "{template: {spec: {marketType: OnDemand, rootVolume: {encryptionKey: ''}}}}");
    write("eks.yaml", "AWSManagedControlPlane", "{associateOIDCProvider: false}");
    write("class.yaml", "ClusterClass", "{patches: [{path: /spec/template/spec/s3Bucket}]}");

    assertThat(print("-f cluster.yaml --list-features").lines())
        .containsExactly(
            "base", "network", "ipv6", "load-balancers", "secrets-manager", "role-identities");
    assertThat(print("-f eks.yaml -f class.yaml --features fargate --list-features").lines())
        .containsExactly("base", "network", "bucket", "eks", "fargate");
    assertThat(print("-i aws --features pools"))
        .contains("autoscaling:SuspendProcesses", "ec2:RunInstances")
        .doesNotContain("eks:", "ec2:CreateVpc");
    assertThat(print("-i aws")).contains("autoscaling:SuspendProcesses", "eks:CreateCluster");
  }

  @Test
  void anIamPolicyKeepsEachRightToItsResourceAndCondition() throws IOException {
    JsonNode policy = Mapper.json().readTree(print("-i aws --features eks,pools"));

    assertThat(policy.path("Version").asText()).isEqualTo("2012-10-17");
    assertThat(policy.path("Statement"))
        .map(JsonNode::toString)
        .filteredOn(statement -> statement.matches(".*iam:(PassRole|CreateServiceLinkedRole).*"))
        .map(statement -> statement.replace("\"", ""))
        .containsExactlyInAnyOrder(
            "{Effect:Allow,Action:iam:PassRole,Resource:["
                + "arn:*:iam::*:role/control-plane.cluster-api-provider-aws.sigs.k8s.io,"
                + "arn:*:iam::*:role/eks-*.cluster-api-provider-aws.sigs.k8s.io,"
                + "arn:*:iam::*:role/nodes.cluster-api-provider-aws.sigs.k8s.io]}",
            "{Effect:Allow,Action:iam:CreateServiceLinkedRole,"
                + "Resource:arn:*:iam::*:role/aws-service-role/*,Condition:{StringEquals:"
                + "{iam:AWSServiceName:[autoscaling.amazonaws.com,eks.amazonaws.com]}}}");
    assertThat(err.toString()).startsWith("note: iam:PassRole covers the roles");
  }

  @Test
  void noFeatureAndNoFileLetsTheProviderPassTheControllersRole() throws IOException {
    String controllers = "controllers.cluster-api-provider-aws.sigs.k8s.io";
    write(
        "roles.yaml",
        "AWSManagedControlPlane",
        "{roleName: shop, podIdentityAssociations: [{roleARN: 'arn:aws:iam::1:role/uploads'}]}",
        "AWSMachineTemplate",
        "{template: {spec: {iamInstanceProfile: %s}}}".formatted(controllers),
        "AWSMachine",
        "{iamInstanceProfile: '*'}");
    String features = String.join(",", print("-i aws --list-features").lines().toList());

    List<String> passed =
        Mapper.json()
            .readTree(print("-f roles.yaml --features " + features))
            .path("Statement")
            .valueStream()
            .filter(statement -> statement.path("Action").toString().contains("iam:PassRole"))
            .map(statement -> statement.path("Resource"))
            .flatMap(roles -> roles.isArray() ? roles.valueStream() : Stream.of(roles))
            .map(role -> role.asText().replace("*", ".*"))
            .toList();

    assertThat(passed).noneMatch(("arn:aws:iam::1:role/" + controllers)::matches);
    for (String role : List.of("shop", "teams/shop", "uploads", "eks-nodegroup-0123")) {
      assertThat(passed).anyMatch(("arn:aws:iam::1:role/" + role)::matches);
    }
  }

  @Test
  void theDefaultAzureRoleWarnsOfItsAccessToAks() {
    assertThat(print("-i azure --features machines")).doesNotContain("ContainerService");
    assertThat(err.toString()).doesNotContain("kubeconfig");

    assertThat(print("-i azure")).contains("listClusterAdminCredential");
    assertThat(err.toString()).contains("admin kubeconfig of every AKS cluster", "-f");
  }

  @Test
  void anAzureRoleIsAssignableInTheClustersSubscription() throws IOException {
    write("azure.yaml", "AzureCluster", "{subscriptionID: '4711'}");

    JsonNode role = Mapper.json().readTree(print("-f azure.yaml"));

    assertThat(role.path("AssignableScopes"))
        .map(JsonNode::asText)
        .containsExactly("/subscriptions/4711");
    assertThat(role.path("Actions"))
        .map(JsonNode::asText)
        .contains("Microsoft.Network/virtualNetworks/subnets/join/action")
        .doesNotContain("Microsoft.Compute/virtualMachineScaleSets/write");
    assertThat(print("-i azure")).contains("/subscriptions/${AZURE_SUBSCRIPTION_ID}");
    assertThat(err.toString()).contains("${AZURE_SUBSCRIPTION_ID}. Replace it");
  }

  @ParameterizedTest
  @CsvSource({"subscriptionID, 4711", "location, 815"})
  void aTopologyHasItsSubscriptionInAVariable(String variable, String subscription)
      throws IOException {
    write(
        "class.yaml",
        "AzureClusterTemplate",
        "{}",
        "ClusterClass",
        "{variables: [{name: subscriptionID, schema: {openAPIV3Schema: {default: '815'}}}]}",
        "Cluster",
        "{topology: {variables: [{name: %s, value: '4711'}]}}".formatted(variable));

    assertThat(Mapper.json().readTree(print("-f class.yaml")).path("AssignableScopes"))
        .map(JsonNode::asText)
        .containsExactly("/subscriptions/" + subscription);
    assertThat(err.toString()).doesNotContain("Replace it");
  }

  @Test
  void aPolicyThatIsTooLongForIamGetsANote() {
    print("-i aws");
    assertThat(err.toString()).doesNotContain("at most 6144");

    print(
        "-i aws --features " + String.join(",", print("-i aws --list-features").lines().toList()));
    assertThat(err.toString()).contains("at most 6144");
  }

  @Test
  void theAddonsCanNeitherDeleteNorTagTheVolumesOfOthers() throws IOException {
    assertThat(Mapper.json().readTree(print("-i aws --addons")).path("Statement"))
        .map(statement -> statement.toString().replace("\"", ""))
        .filteredOn(statement -> statement.matches(".*ec2:(DeleteVolume|CreateTags).*"))
        .containsExactlyInAnyOrder(
            "{Effect:Allow,Action:ec2:CreateTags,Resource:arn:*:ec2:*:*:security-group/*}",
            "{Effect:Allow,Action:ec2:CreateTags,Resource:arn:*:ec2:*:*:volume/*,"
                + "Condition:{StringEquals:{ec2:CreateAction:CreateVolume}}}",
            "{Effect:Allow,Action:ec2:DeleteVolume,Resource:arn:*:ec2:*:*:volume/*,"
                + "Condition:{StringEquals:{ec2:ResourceTag/ebs.csi.aws.com/cluster:true}}}");
  }

  @Test
  void vSpheresPrivilegesAreOneALine() {
    assertThat(print("-i vsphere").lines())
        .contains("VirtualMachine.Provisioning.DeployTemplate")
        .allMatch(line -> line.matches("[\\w.]+"));
  }

  @Test
  void chartsHaveRightsOfTheirOwn() throws IOException {
    write("cluster.yaml", "AWSCluster", "{}", "HelmChartProxy", "{chartName: aws-ebs-csi-driver}");

    assertThat(print("-f cluster.yaml")).doesNotContain("ec2:AttachVolume");
    assertThat(err.toString()).contains("--addons");
    assertThat(print("-f cluster.yaml --addons"))
        .contains("ec2:AttachVolume")
        .doesNotContain("ec2:RunInstances", "elasticloadbalancing");
    assertThat(print("-i azure --addons")).contains("Cluster API add-ons");
  }

  @Test
  void saysWhatIsWrong() throws IOException {
    write("two.yaml", "AWSCluster", "{}", "AzureCluster", "{}");
    write("core.yaml", "Cluster", "{}");
    write("topology.yaml", "Cluster", "{topology: {class: quick}}", "AWSClusterTemplate", "{}");
    StringBuilder all = new StringBuilder();
    for (String options :
        List.of(
            "--list-features",
            "-i docker",
            "-i vsphere --features pools",
            "-f two.yaml",
            "-f two.yaml -i vsphere",
            "-f two.yaml -i aws --addons",
            "-f core.yaml",
            "-f topology.yaml",
            "-f none.yaml",
            "--help")) {
      int code = run(("generate policy " + options).split(" "));
      all.append(
          "$ clusterctl generate policy %s\n%s%sexit code %d\n\n"
              .formatted(options, out, err, code));
    }
    assertThat(all.toString()).isEqualTo(TestObjects.golden("generate-policy.txt", all.toString()));
  }

  @Test
  void aSharedVSphereAccountGetsOneJointRole() throws IOException {
    String file =
        """
        {apiVersion: x.example/v1, kind: VSphereCluster, metadata: {name: demo}}
        ---
        {apiVersion: v1, kind: Secret, metadata: {name: demo}, stringData: {username: capi@lab}}
        ---
        {apiVersion: v1, kind: Secret, metadata: {name: addons}, stringData: {values.yaml: "user: %s"}}
        ---
        apiVersion: x.example/v1
        kind: HelmChartProxy
        metadata: {name: storage}
        spec: {chartName: vsphere-csi, valuesFrom: [{secretName: addons}]}
        """;
    Files.writeString(folder.resolve("shared.yaml"), file.formatted("capi@lab"));
    Files.writeString(folder.resolve("separate.yaml"), file.formatted("csi@lab"));

    assertThat(print("-f shared.yaml"))
        .contains("Cns.Searchable", "Network.Assign")
        .isEqualTo(print("-f shared.yaml --addons"));
    assertThat(print("-f separate.yaml")).doesNotContain("Cns.Searchable");
    assertThat(print("-f separate.yaml --addons")).doesNotContain("Network.Assign");
  }

  @Test
  void theAzureAddonsMayChangeScaleSetsOnRequest() throws IOException {
    write(
        "azure.yaml",
        "AzureMachinePool",
        "{}",
        "HelmChartProxy",
        "{chartName: cloud-provider-azure}");

    assertThat(print("-f azure.yaml --addons")).doesNotContain("virtualMachineScaleSets/write");
    assertThat(err.toString()).contains("--features pools");
    assertThat(print("-f azure.yaml --addons --features pools"))
        .contains("virtualMachineScaleSets/write", "virtualMachineScaleSets/virtualMachines/write");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          path: /spec/identityRef/name, valueFrom: {variable: identity} | false
          path: /spec/identity, value: UserAssigned | false
          path: /spec/identity, value: SystemAssigned | true
          path: /spec, value: {identity: SystemAssigned} | true
          path: /spec/identity, valueFrom: {variable: kind} | true
          path: /spec, valueFrom: {template: "identity: {{ .kind }}"} | true
          """)
  void aClassMayAssignRolesOnlyIfAPatchCanNeedIt(String patch, boolean needed) throws IOException {
    write(
        "class.yaml",
        "AzureClusterTemplate",
        "{}",
        "ClusterClass",
        "{patches: [{definitions: [{jsonPatches: [{%s}]}]}]}".formatted(patch));

    assertThat(print("-f class.yaml").contains("roleAssignments/write")).isEqualTo(needed);
  }
}
