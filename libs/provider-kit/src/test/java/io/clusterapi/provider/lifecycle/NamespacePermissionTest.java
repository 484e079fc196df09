package io.clusterapi.provider.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.Meta;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.provider.contract.ProviderCluster;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamespacePermissionTest {
  private final ProviderCluster snapshot = ProviderCluster.withoutPlanners();

  @ParameterizedTest
  @CsvSource({
    "stage, In, dev, false, true",
    "stage, In, prod, false, false",
    "stage, NotIn, dev, false, false",
    "stage, NotIn, prod, false, true",
    "stage, DoesNotExist, , false, false",
    "kubernetes.io/metadata.name, In, default, true, true"
  })
  void aSelectorReadsTheLabelsOfTheNamespaceOnceTheyAreKnown(
      String key, String operator, String value, boolean before, boolean after) {
    List<String> values = value == null ? List.of() : List.of(value);
    LabelSelector selector =
        new LabelSelector(List.of(new LabelSelectorRequirement(key, operator, values)), Map.of());
    assertThat(NamespacePermission.permits(null, selector, snapshot)).isEqualTo(before);

    ResourceChanged namespace = new ResourceChanged();
    namespace.setMeta(new Meta());
    namespace.getMeta().setKind("Namespace");
    namespace.getMeta().setName("default");
    namespace.getMeta().setNamespace("");
    namespace.getMeta().setCluster("");
    namespace.getMeta().setLabels(Map.of("stage", "dev"));
    snapshot.publish(namespace);

    assertThat(NamespacePermission.permits(null, selector, snapshot)).isEqualTo(after);
  }
}
