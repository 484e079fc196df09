package io.clusterapi.clusterctl.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import java.util.List;
import org.junit.jupiter.api.Test;

class ManagementApiTest {
  @Test
  void everyServiceIsAskedForItsFirstKindEvenIfThatHasNewFields() {
    for (Owner owner : Owner.values()) {
      List<Kind> kinds = Kinds.ownedBy(owner).stream().filter(Kind::namespaced).toList();
      if (owner != Owner.GATEWAY && !kinds.isEmpty()) {
        List<String> versions = kinds.stream().map(Kind::apiVersion).toList();

        assertThat(ManagementApi.chooseKind(owner, versions)).contains(kinds.getFirst());
      }
    }
  }
}
