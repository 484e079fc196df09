package io.clusterapi.clusterctl.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.AccessKinds;
import org.junit.jupiter.api.Test;

class ForeignRightsTest {
  @Test
  void theAccountsAndRolesOfAProviderGoToTheHost() {
    assertThat(AccessKinds.ALL)
        .noneMatch(kind ->
            ForeignProviders.isOfGateway(ObjectId.own(kind.apiVersion(), kind.kind(), "manager")));
  }
}
