package io.clusterapi.azure.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OfferedSizeTest {
  @ParameterizedTest
  @ValueSource(strings = {"Name", "name"})
  void theZonesOfUltraDisksAreReadInBothSpellings(String field) throws JsonProcessingException {
    String size =
        """
        {"locationInfo":[{"location":"north","zones":["1","2"],"zoneDetails":[
          {"%s":["2"],"capabilities":[{"name":"UltraSSDAvailable","value":"True"}]}]}]}
        """
            .formatted(field);

    OfferedSize offered = OfferedSize.read((ObjectNode) Mapper.json().readTree(size), "north");

    assertThat(offered.ultraZones()).containsExactly("2");
  }
}
