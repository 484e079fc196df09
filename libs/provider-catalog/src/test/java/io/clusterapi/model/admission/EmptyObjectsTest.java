package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.admission.FieldPlace.Outcome;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.schema.SchemaSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Charts write an object with empty fields when their user sets none of them. Each optional object
 * of the providers' kinds is sent so, and must be taken wherever upstream takes it as unset.
 */
class EmptyObjectsTest {
  /** In upstream, these switch a feature on even when they are empty. */
  private static final Pattern SWITCHES =
      Pattern.compile(
          ".*\\.(dynamicHostAllocation|spec\\.elasticIpPool|ipv6|awsLaunchTemplate|spotMarketOptions"
              + "|controlPlaneOutboundLB|inMemory|customHAProxyConfigTemplateRef|bootstrapRef)");

  /** Upstream's webhooks refuse these when they are empty. */
  private static final Pattern INCOMPLETE =
      Pattern.compile(
          ".*\\.(secondaryControlPlaneLoadBalancer|ipamPool|updateConfig|image|systemAssignedIdentityRole)");

  @Test
  void anObjectWithOnlyEmptyFieldsIsRefusedOnlyWhereItsPresenceCounts() {
    List<String> faults = new ArrayList<>();
    int covered = 0;
    var upstream = UpstreamField.readAll();
    for (Kind kind : Kinds.all()) {
      for (String version : kind.servedVersions()) {
        var fields = upstream.get(kind.kind() + " " + version);
        if (fields != null && ProviderCatalog.of(kind.owner()).isPresent()) {
          covered += checkKind(kind, version, fields, faults);
        }
      }
    }

    System.out.printf("%d optional objects: %d faults%n", covered, faults.size());
    assertThat(faults).isEmpty();
    assertThat(covered).isGreaterThan(290);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          AWSManagedControlPlane | spec.encryptionConfig | {provider: '', resources: []}
          AWSMachinePool         | spec.suspendProcesses | {all: false, processes: {launch: false}}
          AWSMachinePool         | spec.awsLaunchTemplate.enclaveOptions | {enabled: false}
          MaasMachine            | spec.staticIP         | {ip: '', cidr: '', gateway: ''}
          """)
  void suchAnObjectIsNotStored(String kind, String path, String value) {
    assertThat(Objects.create(Objects.with(kind, path, value)).object())
        .isEqualTo(Objects.create(Objects.valid(kind)).object());
  }

  @Test
  void aTemplateKeepsSuchAnObjectForPatchesAndItsClonesDoNot() {
    String path = "spec.template.spec.encryptionConfig";
    for (String value : List.of("{}", "{provider: '', resources: []}")) {
      ObjectNode manifest = Objects.with("AWSManagedControlPlaneTemplate", path, value);
      ObjectNode stored = Objects.create(manifest).object();
      ObjectNode meant = Admission.asMeant(Objects.kind(stored), stored, Optional.empty());

      assertThat(Trees.at(stored, path)).isEqualTo(Trees.at(manifest, path));
      assertThat(Trees.at(meant, path).isMissingNode()).isTrue();
    }
  }

  @Test
  void emptySpotOptionsStillRequestASpotInstance() {
    ObjectNode stored =
        Objects.create(Objects.with("AWSMachine", "spec.spotMarketOptions", "{maxPrice: ''}"))
            .object();

    assertThat(stored.at("/spec/spotMarketOptions")).hasToString("{}");
  }

  private static int checkKind(
      Kind kind, String version, Map<String, List<UpstreamField>> fields, List<String> faults) {
    ObjectNode valid = Conversion.to(Objects.valid(kind.kind()), kind.apiVersion(version));
    ObjectNode sample =
        Conversion.to(SchemaSample.of(kind, _ -> true).without("status"), kind.apiVersion(version));
    int covered = 0;
    for (var holder : fields.entrySet()) {
      for (UpstreamField field : holder.getValue()) {
        if (field.type() != 'o' || field.isRequired() || field.refusesEmpty()) {
          continue;
        }
        covered++;
        String path = holder.getKey() + "." + field.name();
        FieldPlace place =
            new FieldPlace(kind, valid, sample, fields, holder.getKey(), field.name());
        Outcome unset = place.sendWithout();
        for (ObjectNode empty :
            List.of(JsonNodeFactory.instance.objectNode(), withEmptyFields(fields, path))) {
          Outcome found = place.sendWith(empty);
          if (!unset.errors().containsAll(found.errors())
              && !SWITCHES.matcher("." + path).matches()
              && !INCOMPLETE.matcher(path).matches()) {
            faults.add(
                "%s %s %s: %s has the errors %s"
                    .formatted(kind.kind(), version, path, empty, found.errors()));
          }
        }
      }
    }
    return covered;
  }

  /** Each string, list and map that upstream's schema takes empty. */
  private static ObjectNode withEmptyFields(Map<String, List<UpstreamField>> fields, String path) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    for (UpstreamField field : fields.getOrDefault(path, List.of())) {
      if (field.emptyValue() != null && field.type() != 'o' && !field.refusesEmpty()) {
        object.set(field.name(), field.emptyValue());
      }
    }
    return object;
  }
}
