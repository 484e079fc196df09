package io.clusterapi.maas;

import io.clusterapi.provider.contract.ContractMutations;

class MaasContractMutationTest extends ContractMutations {
  MaasContractMutationTest() {
    super(new MaasFixture());
  }
}
