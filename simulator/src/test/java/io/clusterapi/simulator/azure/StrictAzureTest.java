package io.clusterapi.simulator.azure;

import static io.clusterapi.simulator.azure.ArmRest.SUBSCRIPTION;
import static io.clusterapi.simulator.azure.ArmRest.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.RecordingKubeadm;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.SimulatorSettings;
import io.clusterapi.simulator.cloud.LateReads;
import io.clusterapi.simulator.cloud.Strictness;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrictAzureTest {
  private static final String GROUP = SUBSCRIPTION + "/resourceGroups/c1";
  private static final String COMPUTE = GROUP + "/providers/Microsoft.Compute/";
  private static final String SETS = COMPUTE + "availabilitySets";

  @TempDir Path folder;
  private volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");
  private Simulator simulator;
  private ArmRest arm;

  @BeforeEach
  void start() {
    SimulatorSettings usual = SimulatorSettings.in(folder);
    simulator =
        Simulator.start(
            new SimulatorSettings(
                usual.host(),
                usual.port(),
                usual.data(),
                usual.loadBalancerAddresses(),
                usual.aws(),
                new AzureSettings(
                    usual.azure().networkDelay(),
                    usual.azure().machineDelay(),
                    Optional.of(() -> now)),
                usual.maas(),
                usual.vsphere()),
            (_, _, _, _, _, _) -> new RecordingKubeadm());
    arm = new ArmRest(simulator.uri());
    arm.put(GROUP, "{\"location\":\"westus\"}");
  }

  @AfterEach
  void stop() {
    simulator.close();
  }

  @Test
  void aListOfOneItemBeginsWithAnEmptyPage() {
    createSet("a");
    simulator
        .faults()
        .enforce(
            new Strictness() {
              @Override
              public boolean cutsPages() {
                return true;
              }
            });

    JsonNode first = json(arm.get(SETS));
    JsonNode second = json(arm.get(first.path("nextLink").asText()));

    assertThat(first.path("value")).isEmpty();
    assertThat(second.path("value")).hasSize(1);
    assertThat(second.has("nextLink")).isFalse();
    assertThat(simulator.faults().calls()).containsEntry("compute:GET availabilitySets", 1);
  }

  @Test
  void someListsMissAWriteUntilTheCallersClockMovesOn() {
    createSet("old");
    LateReads lag = new LateReads(() -> now);
    simulator
        .faults()
        .enforce(
            new Strictness() {
              @Override
              public Optional<LateReads> lateReads() {
                return Optional.of(lag);
              }
            });
    createSet("new");

    assertThat(countSets(5)).containsExactly(1, 2, 2, 2, 1);
    assertThat(arm.get(SETS + "/new").statusCode()).isEqualTo(200);
    now = now.plus(LateReads.LAG);
    assertThat(countSets(5)).containsOnly(2);
  }

  @Test
  void eachVirtualMachineHasItsOwnLimitForChanges() {
    String busy = COMPUTE + "virtualMachines/busy";
    for (int i = 0; i < 12; i++) {
      assertThat(arm.delete(busy).statusCode()).isEqualTo(204);
    }

    HttpResponse<String> refused = arm.delete(busy);

    assertThat(refused.statusCode()).isEqualTo(429);
    assertThat(arm.get(busy).statusCode()).isEqualTo(404);
    assertThat(arm.delete(COMPUTE + "virtualMachines/quiet").statusCode()).isEqualTo(204);
    now = now.plusSeconds(refused.headers().firstValueAsLong("Retry-After").orElseThrow());
    assertThat(arm.delete(busy).statusCode()).isEqualTo(204);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "virtualMachines | 'storageProfile':{'osDisk':{'managedDisk':{'storageAccountType':'UltraSSD_LRS'}}} | only with data disks",
        "virtualMachines | 'storageProfile':{'dataDisks':[{'managedDisk':{'storageAccountType':'Gold'}}]} | Gold",
        "virtualMachines | 'securityProfile':{'uefiSettings':{'vTpmEnabled':true}} | securityType",
        "availabilitySets | 'platformFaultDomainCount':4 | 1 to 3"
      })
  void aSettingThatAzureLacksIsRefused(String type, String setting, String words) {
    String body =
        "{'location':'westus','sku':{'name':'Aligned'},'properties':{'hardwareProfile':{'vmSize':'Standard_D2s_v3'},%s}}"
            .formatted(setting);

    assertThat(
            json(arm.put(COMPUTE + type + "/one", body.replace('\'', '"')))
                .at("/error/message")
                .asText())
        .contains(words);
  }

  private void createSet(String name) {
    arm.put(SETS + "/" + name, "{\"location\":\"westus\",\"sku\":{\"name\":\"Aligned\"}}");
  }

  private List<Integer> countSets(int times) {
    return IntStream.range(0, times)
        .mapToObj(_ -> json(arm.get(SETS)).path("value").size())
        .toList();
  }
}
