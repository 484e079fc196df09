package io.clusterapi.model.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.schema.FieldValidation;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConversionTest {

  @Test
  void emptyObjectsOfExportedManifestsDisappear() {
    assertThat(
            Conversion.toStorage(
                    yaml(
                        """
                        apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
                        kind: KubeadmConfig
                        metadata: {name: k}
                        spec:
                          clusterConfiguration: {apiServer: {}, controllerManager: {}, dns: {}, etcd: {}, networking: {}, scheduler: {}}
                          initConfiguration: {localAPIEndpoint: {}, nodeRegistration: {}}
                          joinConfiguration: {controlPlane: {localAPIEndpoint: {}}, discovery: {}}
                        """))
                .get("spec"))
        .isEqualTo(yaml("joinConfiguration: {controlPlane: {}}"));
    assertThat(
            Conversion.toStorage(
                    yaml(
                        "{apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, spec: {paused: true, controlPlaneEndpoint: {host: '', port: 0}}}"))
                .get("spec"))
        .isEqualTo(yaml("paused: true"));
  }

  @Test
  void aMachineDeploymentExportedWithItsOldDefaultsIsAdmitted() {
    assertThat(
            admitted(
                """
                apiVersion: cluster.x-k8s.io/v1beta1
                kind: MachineDeployment
                metadata: {name: md, namespace: ns}
                spec:
                  clusterName: c
                  minReadySeconds: 0
                  progressDeadlineSeconds: 600
                  revisionHistoryLimit: 1
                  selector: {}
                  template:
                    spec:
                      clusterName: c
                      bootstrap: {dataSecretName: s}
                      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: i}
                """))
        .isNotNull();
  }

  @Test
  void emptyValuesOfTheOlderVersionAreNotRefused() {
    ObjectNode controlPlane =
        admitted(
            """
            apiVersion: controlplane.cluster.x-k8s.io/v1beta1
            kind: KubeadmControlPlane
            metadata: {name: cp, namespace: ns}
            spec:
              version: v1.35.0
              machineTemplate:
                readinessGates: []
                infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: i}
              kubeadmConfigSpec:
                clusterConfiguration:
                  apiServer: {certSANs: [], extraArgs: {}, extraVolumes: []}
                  controllerManager: {extraArgs: null}
                  scheduler: {extraArgs: {}, extraEnvs: []}
                  etcd: {local: {extraArgs: {}, serverCertSANs: [], peerCertSANs: []}}
                initConfiguration:
                  bootstrapTokens: []
                  skipPhases: []
                  nodeRegistration: {kubeletExtraArgs: {}, ignorePreflightErrors: [], taints: []}
                joinConfiguration:
                  controlPlane: {localAPIEndpoint: {}}
                  discovery: {bootstrapToken: {caCertHashes: []}}
                  nodeRegistration: {kubeletExtraArgs: {}}
            """);
    assertThat(controlPlane.at("/spec/kubeadmConfigSpec"))
        .as("to have no taints and to join as a control plane is something")
        .isEqualTo(
            yaml(
                "{initConfiguration: {nodeRegistration: {taints: []}}, joinConfiguration: {controlPlane: {}}}"));
    assertThat(
            admitted(
                    """
                    apiVersion: cluster.x-k8s.io/v1beta1
                    kind: Cluster
                    metadata: {name: c, namespace: ns}
                    spec:
                      availabilityGates: []
                      clusterNetwork: {pods: {cidrBlocks: [10.0.0.0/8]}, services: {cidrBlocks: []}}
                      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSCluster, name: c}
                    """)
                .at("/spec/clusterNetwork"))
        .isEqualTo(yaml("pods: {cidrBlocks: [10.0.0.0/8]}"));
    assertThat(
            admitted(
                    """
                    apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
                    kind: KubeadmConfigTemplate
                    metadata: {name: t, namespace: ns}
                    spec: {template: {metadata: {}, spec: {preKubeadmCommands: [a]}}}
                    """)
                .at("/spec/template"))
        .isEqualTo(yaml("spec: {preKubeadmCommands: [a]}"));
  }

  @Test
  void aDiskWithAListOfPartitionsIsAdmittedFromTheOlderVersion() {
    ObjectNode template =
        admitted(
            """
            apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
            kind: KubeadmConfigTemplate
            metadata: {name: t, namespace: ns}
            spec:
              template:
                spec:
                  diskSetup:
                    partitions:
                    - {device: /dev/sdb, layout: true, diskLayout: [{percentage: 40}, {percentage: 60}]}
                    - {device: /dev/sdc, layout: false}
            """);

    assertThat(template.at("/spec/template/spec/diskSetup"))
        .isEqualTo(
            yaml(
                """
                partitions:
                - {device: /dev/sdb, diskLayout: [{percentage: 40}, {percentage: 60}]}
                - {device: /dev/sdc, layout: false}
                """));
    assertThat(
            Conversion.to(template, "bootstrap.cluster.x-k8s.io/v1beta1")
                .at("/spec/template/spec/diskSetup/partitions/0/layout")
                .asBoolean())
        .isTrue();
  }

  @Test
  void aVSphereTemplateMayHaveTheDroppedApiServerNetwork() {
    assertThat(
            admitted(
                    """
                    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
                    kind: VSphereMachineTemplate
                    metadata: {name: t, namespace: ns}
                    spec:
                      template:
                        spec:
                          template: ubuntu
                          datacenter: dc
                          network:
                            preferredAPIServerCidr: 10.0.0.0/8
                            devices: [{networkName: n, dhcp4: true}]
                    """)
                .at("/spec/template/spec/network/devices"))
        .hasSize(1);
  }

  /** Upstream's template produces such values when its optional variables are empty. */
  @Test
  void unsetVSphereFieldsAreLeftOut() {
    assertThat(
            admitted(
                    """
                    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
                    kind: VSphereMachineTemplate
                    metadata: {name: t, namespace: ns}
                    spec:
                      template:
                        spec:
                          template: ubuntu
                          cloneMode: ''
                          snapshot: ''
                          server: ''
                          datacenter: ''
                          os: ''
                          powerOffMode: ''
                          guestSoftPowerOffTimeout: 0s
                          numCPUs: 0
                          memoryMiB: 0
                          diskGiB: 0
                          resources: {requests: {}}
                          namingStrategy: {template: ''}
                          network:
                            devices: [{networkName: n, dhcp4: true, macAddr: '', gateway4: ''}]
                    """)
                .at("/spec/template/spec"))
        .isEqualTo(
            yaml(
                "{template: ubuntu, powerOffMode: hard, network: {devices: [{networkName: n, dhcp4: true}]}}"));
    assertThat(
            admitted(
                    """
                    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
                    kind: VSphereDeploymentZone
                    metadata: {name: z}
                    spec: {server: '', failureDomain: d, placementConstraint: {resourcePool: '', folder: ''}}
                    """)
                .get("spec"))
        .isEqualTo(yaml("{failureDomain: d, controlPlane: true}"));
  }

  @Test
  void anEmptyTemplateIsAdmittedFromTheOlderVersion() {
    for (String spec : new String[] {"{template: {spec: {}}}", "{template: {}}", "{}"}) {
      assertThat(
              admitted(
                      "{apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, metadata: {name: t, namespace: ns}, spec: "
                          + spec
                          + "}")
                  .has("spec"))
          .isFalse();
    }
  }

  @Test
  void anotherVersionOfAReferencedKindIsRemembered() {
    ObjectNode stored =
        Conversion.toStorage(
            yaml(
                """
                apiVersion: cluster.x-k8s.io/v1beta1
                kind: Cluster
                metadata: {name: c, namespace: ns}
                spec: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1alpha9, kind: FooCluster, name: c, uid: u}}
                """));

    assertThat(stored.get("spec"))
        .isEqualTo(
            yaml(
                "infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: FooCluster, name: c}"));
    assertThat(Conversion.to(stored, "cluster.x-k8s.io/v1beta1").get("spec"))
        .isEqualTo(
            yaml(
                "infrastructureRef: {kind: FooCluster, name: c, apiVersion: infrastructure.cluster.x-k8s.io/v1alpha9, namespace: ns, uid: u}"));
  }

  @Test
  void aReferenceWithoutNamespaceNeedsNoAnnotation() {
    ObjectNode stored =
        Conversion.toStorage(
            yaml(
                "{apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, metadata: {name: c, namespace: ns}, spec: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSCluster, name: c}}}"));

    assertThat(stored.get("metadata").has("annotations")).isFalse();
    assertThat(
            Conversion.to(stored, "cluster.x-k8s.io/v1beta1")
                .at("/spec/infrastructureRef/namespace")
                .asText())
        .isEqualTo("ns");
  }

  @Test
  void fieldsOfTheStoredVersionSurviveAnEditInTheOlderOne() {
    ObjectNode stored =
        yaml(
            """
            apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
            kind: KubeadmConfig
            metadata: {name: k, annotations: {a: b}}
            spec:
              format: cloud-config
              clusterConfiguration: {apiServer: {extraArgs: [{name: v, value: "1"}, {name: v, value: "2"}]}}
              initConfiguration: {timeouts: {kubeletHealthCheckSeconds: 7, controlPlaneComponentHealthCheckSeconds: 60}}
            """);

    ObjectNode older = Conversion.to(stored, "bootstrap.cluster.x-k8s.io/v1beta1");
    assertThat(older.get("spec"))
        .isEqualTo(
            yaml(
                "{format: cloud-config, clusterConfiguration: {apiServer: {extraArgs: {v: '2'}, timeoutForControlPlane: 1m0s}}}"));

    older.withObjectProperty("spec").put("format", "ignition");
    ObjectNode back = Conversion.toStorage(older);

    stored.withObjectProperty("spec").put("format", "ignition");
    assertThat(back).isEqualTo(stored);
  }

  @Test
  void anEditInTheOlderVersionWinsOverTheStoredValue() {
    ObjectNode stored =
        yaml(
            "{apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfig, metadata: {name: k}, spec: {clusterConfiguration: {apiServer: {extraArgs: [{name: v, value: '1'}, {name: v, value: '2'}]}}}}");

    ObjectNode older = Conversion.to(stored, "bootstrap.cluster.x-k8s.io/v1beta1");
    ((ObjectNode) older.at("/spec/clusterConfiguration/apiServer/extraArgs")).put("v", "9");

    assertThat(Conversion.toStorage(older).get("spec"))
        .isEqualTo(yaml("clusterConfiguration: {apiServer: {extraArgs: [{name: v, value: '9'}]}}"));
  }

  @Test
  void upstreamsAnnotationIsRead() {
    ObjectNode older =
        yaml(
            """
            apiVersion: cluster.x-k8s.io/v1beta1
            kind: Machine
            metadata:
              name: m
              annotations: {cluster.x-k8s.io/conversion-data: '{"spec":{"clusterName":"c","minReadySeconds":30},"status":{"phase":"Updating"}}'}
            spec: {clusterName: c}
            status: {phase: Running}
            """);

    assertThat(Conversion.toStorage(older))
        .isEqualTo(
            yaml(
                "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, metadata: {name: m}, spec: {clusterName: c, minReadySeconds: 30}, status: {phase: Updating}}"));
  }

  @Test
  void aBrokenAnnotationIsDropped() {
    for (String data :
        new String[] {
          "",
          "{",
          "[]",
          "7",
          "{\"restore\":[{\"path\":\"x\"}]}",
          "{\"restore\":[{\"path\":\"/metadata/name\",\"found\":\"m\",\"value\":\"evil\"}]}"
        }) {
      ObjectNode machine =
          yaml(
              "{apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, metadata: {name: m}, spec: {clusterName: c}}");
      machine
          .withObjectProperty("metadata")
          .withObjectProperty("annotations")
          .put("cluster.x-k8s.io/conversion-data", data);

      assertThat(Conversion.toStorage(machine))
          .isEqualTo(
              yaml(
                  "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, metadata: {name: m}, spec: {clusterName: c}}"));
    }
  }

  @Test
  void unknownFieldsAreKept() {
    assertThat(
            Conversion.toStorage(
                    yaml(
                        "{apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, spec: {strategy: {typo: 1}, template: {spec: {nodeDrainTimeOut: 1s}}}}"))
                .get("spec"))
        .isEqualTo(yaml("{strategy: {typo: 1}, template: {spec: {nodeDrainTimeOut: 1s}}}"));
  }

  @Test
  void fieldsOfTheStoredVersionAreRefusedInTheOlderOne() {
    refused(
        "{kind: MachineDeployment, spec: {rollout: {after: x}}}",
        "spec.rollout.after: unknown field in v1beta1; the field exists in v1beta2, and in this version the field is spec.rolloutAfter");
    refused(
        "{kind: Machine, spec: {minReadySeconds: 3}}",
        "spec.minReadySeconds: unknown field in v1beta1; the field exists in v1beta2: use apiVersion v1beta2");
    refused(
        "{kind: Cluster, spec: {infrastructureRef: {apiGroup: x, kind: K, name: n}}}",
        "spec.infrastructureRef.apiGroup: unknown field in v1beta1; the field exists in v1beta2, and in this version it is part of spec.infrastructureRef.apiVersion");
  }

  @Test
  void valuesOfTheWrongFormAreRefusedWithTheirPath() {
    refused(
        "{kind: MachineDeployment, spec: {template: {spec: {nodeDrainTimeout: 10}}}}",
        "spec.template.spec.nodeDrainTimeout: must be a duration such as 30s, 5m or 1m30s but is 10");
    refused(
        "{kind: Machine, spec: {nodeDrainTimeout: soon}}",
        "spec.nodeDrainTimeout: must be a duration such as 30s, 5m or 1m30s but is \"soon\"");
    refused(
        "{kind: MachineSet, spec: {deletePolicy: Oldest, deletion: x}}",
        "spec.deletion: must be an object");
    assertThatThrownBy(() ->
            Conversion.toStorage(
                yaml(
                    "{apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfig, spec: {joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: a}]}}}}")))
        .hasMessage(
            "spec.joinConfiguration.nodeRegistration.kubeletExtraArgs: must be a map such as {v: \"2\"} in v1beta1 but is a list; the list form belongs to apiVersion v1beta2");
  }

  @Test
  void anUnservedVersionIsRefused() {
    assertThatThrownBy(() ->
            Conversion.toStorage(yaml("{apiVersion: cluster.x-k8s.io/v1alpha4, kind: Cluster}")))
        .isInstanceOf(ConversionRefused.class)
        .hasMessage(
            "apiVersion: Cluster is not served as cluster.x-k8s.io/v1alpha4: use cluster.x-k8s.io/v1beta2 or cluster.x-k8s.io/v1beta1");
    assertThat(Conversion.serves("cluster.x-k8s.io/v1beta1", "Cluster")).isTrue();
    assertThat(Conversion.serves("cluster.x-k8s.io/v1", "Cluster")).isFalse();
  }

  @Test
  void requestsToCreateTagsAreRefused() {
    String domain =
        "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereFailureDomain, spec:"
            + " {zone: {name: z, autoConfigure: %s}}}";
    assertThatThrownBy(() -> Conversion.toStorage(yaml(domain.formatted(true))))
        .isInstanceOf(ConversionRefused.class)
        .hasMessage(
            "spec.zone.autoConfigure: the provider does not create tags: leave this field out, and in vCenter create and attach the tag that the fields name and tagCategory specify");
    assertThat(Conversion.toStorage(yaml(domain.formatted(false))).at("/spec/zone").toString())
        .isEqualTo("{\"name\":\"z\"}");
  }

  @Test
  void kindsWithOneVersionAreCopied() {
    ObjectNode secret = yaml("{apiVersion: v1, kind: Secret}");

    assertThat(Conversion.toStorage(secret)).isEqualTo(secret).isNotSameAs(secret);
  }

  @Test
  void argumentsAreNotChanged() {
    ObjectNode machine =
        yaml(
            "{apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, spec: {nodeDrainTimeout: 90s}}");
    ObjectNode copy = machine.deepCopy();

    Conversion.toStorage(machine);

    assertThat(machine).isEqualTo(copy);
  }

  private static void refused(String yaml, String message) {
    ObjectNode object = yaml(yaml);
    object.put("apiVersion", "cluster.x-k8s.io/v1beta1");
    assertThatThrownBy(() -> Conversion.toStorage(object))
        .isInstanceOf(ConversionRefused.class)
        .hasMessage(message);
  }

  /** Returns the stored form of the object, or throws the refusal that its user would get. */
  private static ObjectNode admitted(String text) {
    ObjectNode stored = Conversion.toStorage(yaml(text));
    Kind kind =
        Kinds.findByApiVersion(stored.path("apiVersion").asText(), stored.path("kind").asText())
            .orElseThrow();
    return Admission.admit(kind, stored, Optional.empty(), FieldValidation.STRICT).object();
  }

  static ObjectNode yaml(String text) {
    try {
      return (ObjectNode) new YAMLMapper().readTree(text);
    } catch (java.io.IOException e) {
      throw new IllegalArgumentException(text, e);
    }
  }
}
