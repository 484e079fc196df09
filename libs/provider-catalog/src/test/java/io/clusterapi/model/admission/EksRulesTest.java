package io.clusterapi.model.admission;

import static io.clusterapi.model.admission.Objects.create;
import static io.clusterapi.model.admission.Objects.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.schema.FieldValidation;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EksRulesTest {
  private static final String PLANE = "AWSManagedControlPlane";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "spec.eksClusterName | a/b | must contain only letters",
        "spec.oidcIdentityProviderConfig | {identityProviderConfigName: a, clientId: b, issuerUrl: 'http://c'} | must begin with https://",
        "spec.oidcIdentityProviderConfig | {identityProviderConfigName: a, issuerUrl: 'https://c'} | clientId",
        "spec.network.vpc.availabilityZoneUsageLimit | 1 | at least 2 zones",
        "spec.network.vpc.ipv6 | {} | must list its add-ons",
        "spec.endpointAccess.public | false | nobody could reach",
        "spec.accessConfig.bootstrapClusterCreatorAdminPermissions | false | would lock the provider out",
        "spec.accessEntries | [{principalARN: 'arn:aws:iam::123456789012:role/a'}] | but it is config_map",
        "spec.podIdentityAssociations | [{serviceAccountName: a, roleARN: 'arn:aws:iam::123456789012:user/a'}] | [0].roleARN",
        "spec.podIdentityAssociations | [{serviceAccountName: a, roleARN: 'arn:aws:iam::123456789012:role/a', targetRoleARN: b}] | [0].targetRoleARN",
        "spec.podIdentityAssociations | [{serviceAccountName: A_b, roleARN: 'arn:aws:iam::123456789012:role/a'}] | [0].serviceAccountName",
        "spec.podIdentityAssociations | [{serviceAccountName: a, serviceAccountNamespace: a.b, roleARN: 'arn:aws:iam::123456789012:role/a'}] | [0].serviceAccountNamespace",
        "spec.podIdentityAssociations | [{serviceAccountName: a, roleARN: 'arn:aws:iam::123456789012:role/a'}, {serviceAccountName: a, serviceAccountNamespace: default, roleARN: 'arn:aws:iam::123456789012:role/b'}] | only one IAM role",
        "spec.controlPlaneScalingConfig.tier | xl | tier-xl",
        "spec.addons | [{name: coredns, version: v1}, {name: coredns, version: v2}] | must be unique in the list"
      })
  void aWrongFieldIsRefused(String path, String value, String message) {
    assertThat(Objects.refusals(Objects.with(PLANE, path, value)))
        .singleElement()
        .asString()
        .contains(message);
  }

  @Test
  void aPodIdentityAssociationWithoutTheAgentCausesAWarning() {
    ObjectNode plane =
        with(
            PLANE,
            "spec.podIdentityAssociations",
            "[{serviceAccountName: a, roleARN: 'arn:aws:iam::123456789012:role/a'}]");

    assertThat(create(plane.deepCopy()).warnings()).anyMatch(one -> one.contains("identity-agent"));

    plane
        .withArray("/spec/addons")
        .addObject()
        .put("name", "eks-pod-identity-agent")
        .put("version", "v1");
    assertThat(create(plane).warnings()).noneMatch(one -> one.contains("identity-agent"));
  }

  @Test
  void theNameInEksFollowsFromNamespaceAndName() {
    assertThat(Objects.create(Objects.valid(PLANE)).object().at("/spec/eksClusterName").asText())
        .isEqualTo("default_eks_1");
  }

  @Test
  void aVersionGoesBackOnlyToTheOneThatRuns() {
    ObjectNode stored = Objects.create(Objects.with(PLANE, "spec.version", "v1.40.0")).object();
    stored.putObject("status").put("version", "v1.34.0");

    assertThat(Objects.refusals(stored, Objects.with(PLANE, "spec.version", "v1.34.1"))).isEmpty();
    assertThat(Objects.refusals(stored, Objects.with(PLANE, "spec.version", "v1.33.9")))
        .singleElement()
        .asString()
        .contains("does not support a downgrade from 1.34");
  }

  @Test
  void theAuthenticationModeNeverGoesBack() {
    ObjectNode stored =
        Objects.create(Objects.with(PLANE, "spec.accessConfig.authenticationMode", "api")).object();

    assertThat(Objects.refusals(stored, Objects.valid(PLANE)))
        .singleElement()
        .asString()
        .contains("the authentication mode is already api, and EKS allows changes only");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "AWSManagedMachinePool | spec.scaling | {minSize: 3, maxSize: 2} | must be at most maxSize, which is 2",
        "AWSManagedMachinePool | spec.updateConfig | {} | must have exactly one of maxUnavailable",
        "AWSManagedMachinePool | spec.awsLaunchTemplate | {instanceType: m5.large} | cannot be set together with awsLaunchTemplate",
        "AWSManagedMachinePool | spec.amiType | CUSTOM | spec.awsLaunchTemplate.ami.id",
        "AWSFargateProfile | spec.selectors | [{labels: {a: b}}] | spec.selectors[0].namespace"
      })
  void aWrongFieldOfWorkersIsRefused(String kind, String path, String value, String message) {
    assertThat(Objects.refusals(Objects.with(kind, path, value)))
        .singleElement()
        .asString()
        .contains(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "AWSManagedMachinePool | spec.instanceType | m5.xlarge",
        "AWSFargateProfile | spec.selectors | [{namespace: other}]"
      })
  void aFieldThatEksCannotChangeIsImmutable(String kind, String path, String value) {
    ObjectNode stored = Objects.create(Objects.valid(kind)).object();
    assertThat(Objects.refusals(stored, Objects.with(kind, path, value)))
        .singleElement()
        .asString()
        .contains(path, "immutable");
  }

  @ParameterizedTest
  @CsvSource({
    "Machine, spec",
    "MachineSet, spec.template.spec",
    "MachineDeployment, spec.template.spec",
    "MachinePool, spec.template.spec"
  })
  void aReferenceToAnEksConfigGetsAWarning(String kind, String spec) {
    String path = spec + ".bootstrap.configRef";
    ObjectNode workers =
        Objects.with(
            kind, path, "{apiGroup: bootstrap.cluster.x-k8s.io, kind: EKSConfig, name: a}");

    assertThat(Objects.create(workers).warnings())
        .singleElement()
        .asString()
        .contains(path, "use a NodeadmConfig");
  }

  @Test
  void aDeclaredEndpointGetsAWarning() {
    String path = "spec.controlPlaneEndpoint";

    assertThat(
            Objects.create(Objects.with(PLANE, path, "{host: api.example, port: 443}")).warnings())
        .singleElement()
        .asString()
        .contains(path, "EKS assigns the endpoint");
    ObjectNode file = with(PLANE, path, "{host: 'https://a.example', port: 443}");
    assertThat(create(file.deepCopy()).warnings()).hasSize(1);

    ObjectNode moved = with(file, "spec.network.vpc", "{id: vpc-1, cidrBlock: 10.0.0.0/16}");
    assertThat(create(moved.deepCopy()).warnings()).isEmpty();
    ObjectNode stored = create(moved.deepCopy()).object();
    assertThat(Objects.update(stored, moved.deepCopy()).warnings()).isEmpty();
    assertThat(Objects.update(stored, with(moved, path + ".port", "8443")).warnings()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"AWSManagedControlPlane", "AWSManagedMachinePool"})
  void rolePoliciesAreArnsAndMayLeaveButNotComeLater(String kind) {
    String path = "spec.roleAdditionalPolicies";
    ObjectNode with = Objects.with(kind, path, "['arn:aws:iam::aws:policy/service-role/A']");

    assertThat(Objects.refusals(Objects.with(kind, path, "[A]")))
        .singleElement()
        .asString()
        .contains("must be the ARN of an IAM policy");
    assertThat(Objects.refusals(with, Objects.valid(kind))).isEmpty();
    assertThat(Objects.refusals(Objects.valid(kind), with))
        .singleElement()
        .asString()
        .contains(path, "cannot be added after this object is created");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "spec.logging | {audit: true}",
        "spec.upgradePolicy | standard",
        "spec.vpcCni.disable | true",
        "spec.kubeProxy.disable | true",
        "spec.accessConfig.bootstrapClusterCreatorAdminPermissions | false"
      })
  void aSettingThatEksWouldKeepCannotBeRemoved(String path, String value) {
    ObjectNode next =
        with(
            with("AWSManagedControlPlane", "spec.accessConfig.authenticationMode", "api"),
            "spec.accessEntries",
            "[{principalARN: 'arn:aws:iam::123456789012:role/a'}]");
    ObjectNode stored = create(with(next.deepCopy(), path, value)).object();
    Kind kind = Kinds.of(AWSManagedControlPlane.class);
    Admission.admit(kind, next, Optional.of(stored), FieldValidation.STRICT);

    stored.putObject("status").put("ready", true);
    assertThatThrownBy(
            () -> Admission.admit(kind, next, Optional.of(stored), FieldValidation.STRICT))
        .hasMessageContaining(path);
  }

  @ParameterizedTest
  @CsvSource({"spec.vpcCni.disable, vpc-cni", "spec.kubeProxy.disable, kube-proxy"})
  void aDeletedDaemonSetReturnsAsAnAddon(String path, String addon) {
    ObjectNode stored = create(with(PLANE, path, "true")).object();
    stored.putObject("status").put("ready", true);

    assertThat(
            Objects.refusals(
                stored, with(PLANE, "spec.addons", "[{name: %s, version: v1}]".formatted(addon))))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"username, a", "kubernetesGroups, [a]"})
  void anEntryOfNodesGetsNoOtherUser(String field, String value) {
    String entries = "[{principalARN: 'arn:aws:iam::123456789012:role/a', type: ec2, %s}]";
    ObjectNode plane = with(PLANE, "spec.accessConfig.authenticationMode", "api");
    ObjectNode stored =
        create(with(plane.deepCopy(), "spec.accessEntries", entries.formatted(""))).object();
    ObjectNode next = with(plane, "spec.accessEntries", entries.formatted(field + ": " + value));

    assertThat(Objects.refusals(stored, next))
        .singleElement()
        .asString()
        .contains("spec.accessEntries[0]." + field);
    assertThat(Objects.refusals(next, next)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"Machine, data, 1", "Machine, '', 0", "MachinePool, data, 0"})
  void onlyTheRenderedConfigOfAMachineIsFixed(String owner, String secret, int refusals) {
    ObjectNode stored =
        create(
                with(
                    "NodeadmConfig",
                    "metadata.ownerReferences",
                    "[{apiVersion: cluster.x-k8s.io/v1beta2, kind: %s, name: a, uid: a}]"
                        .formatted(owner)))
            .object();
    stored.putObject("status").put("dataSecretName", secret);

    assertThat(
            Objects.refusals(stored, with(stored.deepCopy(), "spec.preNodeadmCommands", "[more]")))
        .hasSize(refusals)
        .allSatisfy(refusal -> assertThat(refusal).contains("spec.preNodeadmCommands"));
  }

  @Test
  void anEditOfTheCniRulesGetsAWarning() {
    String path = "spec.network.cni.cniIngressRules";
    ObjectNode stored = create(Objects.valid(PLANE)).object();

    assertThat(Objects.update(stored, with(stored, path, "[]")).warnings())
        .singleElement()
        .asString()
        .contains(path, "no effect");
    assertThat(Objects.update(stored, Objects.valid(PLANE)).warnings()).isEmpty();
  }
}
