package io.clusterapi.docker.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.docker.planning.Params;
import io.clusterapi.model.Mapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineContainerDriverTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"Driver":"btrfs"} | Binds | /dev/mapper
          {"Driver":"overlay2","DriverStatus":[["Backing Filesystem","xfs"]]} | Binds | /dev/mapper
          {"SecurityOptions":["name=rootless"]} | Devices | /dev/fuse
          {"SecurityOptions":["name=userns"]} | UsernsMode | host
          """)
  void aNodeGetsOnlyTheSettingsThatItsEngineNeeds(String info, String field, String value)
      throws Exception {
    assertThat(hostConfig(info).get(field)).asString().contains(value);
    assertThat(hostConfig("{}")).doesNotContainKey(field);
  }

  @Test
  void aPathThatTheUserMountsIsNotMountedTwice() throws Exception {
    assertThat(
            hostConfig(
                "{\"Driver\":\"zfs\"}", new Params.Mount("/dev/mapper", "/dev/mapper", false)))
        .doesNotContainKey("Binds");
  }

  private static Map<String, Object> hostConfig(String info, Params.Mount... mounts)
      throws Exception {
    return MachineContainerDriver.hostConfig(
        Mapper.json().readTree(info), List.of(mounts), "volume");
  }
}
