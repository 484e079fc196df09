package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.operations.AccessGrant;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.order.Orders;
import io.clusterapi.model.schema.FieldValidation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialRulesTest {
  private static final String ROTATION = "clusterName: a, targets: [ClusterCA]";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Trust      | clusterName: a, targets: [EtcdCA]                      | spec.targets
          Trust      | clusterName: b, targets: [ClusterCA]                   | spec.clusterName
          Switch     | clusterName: a, targets: [ClusterCA], advanceTo: Trust | set this field to Undo
          Retire     | clusterName: a, targets: [ClusterCA], advanceTo: Undo  | the old keys have been erased
          SwitchBack | clusterName: a, targets: [ClusterCA], advanceTo: Retire | must remain Undo
          """)
  void aRotationKeepsItsTargetsAndItsDirection(String phase, String spec, String refusal) {
    ObjectNode stored = admit(CredentialRotation.class, ROTATION, null);
    stored.withObject("/status").put("phase", phase);

    assertThatThrownBy(() -> admit(CredentialRotation.class, spec, stored))
        .hasMessageContaining(refusal);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          originalClusterUID: u1                           | must differ from spec.clusterUID
          originalEndpoint: "h:6443"                       | needs spec.originalClusterUID
          originalClusterUID: u0, originalEndpoint: h/path | spec.originalEndpoint
          """)
  void aRestoreNamesAnotherClusterAsItsOriginal(String fields, String refusal) {
    String spec = "clusterName: a, clusterUID: u1, snapshotName: s, destroyControlPlane: true, ";

    assertThatThrownBy(() -> admit(EtcdRestore.class, spec + fields, null))
        .hasMessageContaining(refusal);
  }

  @Test
  void aTargetIsNamedOnceAndAReplacementBelongsToOne() {
    assertThatThrownBy(() ->
            admit(
                CredentialRotation.class,
                "clusterName: a, targets: [EtcdCA, EtcdCA], replacements: [{target: ClusterCA, secretName: s}]",
                null))
        .hasMessageContainingAll("spec.targets[1]", "spec.replacements[0].target");
  }

  @Test
  void aGrantTakesOnlyAStrongPublicKeyAndNeverQuotesAnother() throws Exception {
    KeyPairGenerator weak = KeyPairGenerator.getInstance("RSA");
    weak.initialize(1024);
    var keys = weak.generateKeyPair();
    for (var key : Map.of("PUBLIC", keys.getPublic(), "PRIVATE", keys.getPrivate()).entrySet()) {
      String text = Base64.getEncoder().encodeToString(key.getValue().getEncoded());
      String spec =
          "clusterName: a, user: kim, role: view, publicKey: '-----BEGIN %s KEY-----%s-----END %1$s KEY-----'"
              .formatted(key.getKey(), text);

      assertThatThrownBy(() -> admit(AccessGrant.class, spec, null))
          .hasMessageContaining("spec.publicKey")
          .hasMessageNotContaining(text.substring(0, 20));
    }
  }

  @Test
  void aGrantKeepsNoMetadataOfItsCreator() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    String key =
        Base64.getEncoder().encodeToString(generator.generateKeyPair().getPublic().getEncoded());
    ObjectNode grant =
        admit(
            AccessGrant.class,
            "clusterName: a, user: kim, role: view, publicKey: '-----BEGIN PUBLIC KEY-----%s-----END PUBLIC KEY-----'"
                .formatted(key),
            null);
    grant.withObject("/metadata/annotations").put(Orders.HELD, "true");
    ObjectNode sent = grant.deepCopy();
    sent.withArray("/metadata/finalizers").add("example.com/for-ever");
    sent.withObject("/metadata/labels").put("a", "b");
    sent.withObject("/metadata/annotations").put(MoveEntry.BLOCK_MOVE, "true");

    assertThat(
            Admission.admit(
                    Kinds.of(AccessGrant.class), sent, Optional.empty(), FieldValidation.STRICT)
                .object())
        .isEqualTo(grant);
  }

  @Test
  void onlyTheSpecThatARestoreBootsCanChange() {
    String spec = "clusterName: a, clusterUID: u1, snapshotName: s, destroyControlPlane: true";
    ObjectNode stored = admit(EtcdRestore.class, spec, null);

    ObjectNode edited = admit(EtcdRestore.class, spec + ", useDeclaredSpec: true", stored);

    assertThat(edited.at("/spec/useDeclaredSpec").asBoolean()).isTrue();
    assertThat(admit(EtcdRestore.class, spec, edited).path("spec")).isEqualTo(stored.path("spec"));
    assertThatThrownBy(() -> admit(EtcdRestore.class, spec + ", allowRetiredKeys: true", stored))
        .hasMessageContainingAll("spec.allowRetiredKeys", "cannot be changed");
  }

  private static ObjectNode admit(
      Class<? extends HasMetadata> type, String spec, ObjectNode stored) {
    Kind kind = Kinds.of(type);
    String text =
        "{apiVersion: %s, kind: %s, metadata: {name: a, namespace: b}, spec: {%s}}"
            .formatted(kind.apiVersion(), kind.kind(), spec);
    return Admission.admit(
            kind,
            (ObjectNode) Manifests.value(text, Limits.DEFAULT),
            Optional.ofNullable(stored),
            FieldValidation.STRICT)
        .object();
  }
}
