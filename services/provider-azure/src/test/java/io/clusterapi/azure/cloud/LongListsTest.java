package io.clusterapi.azure.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.azure.cloud.ArmObserver.LongLists;
import org.junit.jupiter.api.Test;

class LongListsTest {
  private static final String MACHINES = "/resourceGroups/Demo/virtualMachines";

  private final LongLists lists = new LongLists();

  @Test
  void aFewOfManyMachinesAreReadByNameAndManyByTheirList() {
    lists.note(MACHINES, 2_000);

    assertThat(lists.isTooLongFor("/resourcegroups/demo/virtualmachines", 1)).isTrue();
    assertThat(lists.isTooLongFor(MACHINES, 500)).isFalse();
  }

  @Test
  void anUnknownOrShortListIsRead() {
    assertThat(lists.isTooLongFor(MACHINES, 1)).isFalse();

    lists.note(MACHINES, 2_000);
    lists.note(MACHINES, 20);

    assertThat(lists.isTooLongFor(MACHINES, 1)).isFalse();
  }
}
