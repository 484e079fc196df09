package io.clusterapi.e2e.inline;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.topology.proposal.Proposal;
import io.clusterapi.topology.proposal.StoredObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every built-in class gives the same objects when its templates are inline. */
class InlineBuiltInClassesTest {
  /** The objects of one plan, as their owners would store them. */
  private record Stored(List<ObjectNode> objects) implements StoredObjects {
    @Override
    public Optional<ObjectNode> find(Kind kind, String namespace, String name) {
      return list(kind, namespace, "").stream()
          .filter(object -> object.at("/metadata/name").asText().equals(name))
          .findFirst();
    }

    @Override
    public List<ObjectNode> list(Kind kind, String namespace, String selector) {
      return objects.stream().filter(one -> one.path("kind").asText().equals(kind.kind())).toList();
    }

    @Override
    public ObjectNode tryApply(ObjectNode object) {
      Kind kind = Kinds.findByArgument(object.path("kind").asText()).orElseThrow();
      return Admission.admit(kind, object, Optional.empty(), FieldValidation.STRICT).object();
    }

    Stored after(List<ObjectNode> manifest) {
      Proposal proposal = new Proposal(this, manifest, "default");
      List<ObjectNode> planned = proposal.plan(proposal.affected().getFirst()).plan().apply();
      return new Stored(planned.stream().map(this::tryApply).toList());
    }

    Map<String, JsonNode> specs() {
      Map<String, JsonNode> specs = new TreeMap<>();
      objects.forEach(
          one -> specs.put(one.path("kind") + " " + one.at("/metadata/name"), one.path("spec")));
      return specs;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "aws, topology",
    "azure, topology",
    "azure, aks-topology",
    "vsphere, topology",
    "maas, topology",
    "docker, topology"
  })
  void switchingInEitherDirectionKeepsEveryNameAndSpec(String provider, String flavor) {
    List<ObjectNode> referring =
        new Recipe(provider, "default", "shop", Recipe.KUBERNETES, 1, 1)
            .bundle(flavor, List.of())
            .objects();
    List<ObjectNode> inline = InlineClass.of(referring);
    Stored first = new Stored(List.of()).after(referring);
    Stored firstInline = new Stored(List.of()).after(inline);

    assertThat(first.after(inline).specs()).isNotEmpty().isEqualTo(first.specs());
    assertThat(firstInline.after(referring).specs()).isEqualTo(firstInline.specs());
    ProviderCatalog.ofKind(first.objects().getFirst().path("kind").asText())
        .orElseThrow()
        .policy()
        .ifPresent(policy ->
            assertThat(policy.featuresOf(inline)).containsAll(policy.featuresOf(referring)));
  }
}
