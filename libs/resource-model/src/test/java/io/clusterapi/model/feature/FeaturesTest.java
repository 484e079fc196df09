package io.clusterapi.model.feature;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.model.Mapper;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FeaturesTest {

  private static final Feature OWNER = Feature.field(6, "Config", "spec.files.owner");
  private static final Feature TOML = Feature.value(7, "Config", "spec.format", "toml");
  private static final Feature KIND = Feature.kind(6, "Note");

  private final Features features = new Features(List.of(OWNER, TOML, KIND));

  @Test
  void aWriteNeedsTheHighestLevelOfTheFeaturesThatItAdds() throws Exception {
    assertThat(added("Config", "{'spec':{'format':'yaml','files':[{'path':'a'}]}}", null))
        .isEmpty();
    assertThat(added("Config", "{'spec':{'files':[{},{'owner':'me'}]}}", null)).contains(OWNER);
    assertThat(added("Config", "{'spec':{'format':'toml','files':[{'owner':'me'}]}}", null))
        .contains(TOML);
    assertThat(added("Other", "{'spec':{'format':'toml'}}", null)).isEmpty();
    assertThat(added("Note", "{}", null)).contains(KIND);
  }

  @Test
  void storedValuesMayStayOrGo() throws Exception {
    String stored = "{'spec':{'files':[{'owner':'me'},{'owner':'you'}]}}";

    assertThat(added("Config", "{'spec':{'files':[{'owner':'you'}]}}", stored)).isEmpty();
    assertThat(added("Config", "{'spec':{'files':[{'owner':'she'}]}}", stored)).contains(OWNER);
    assertThat(added("Note", "{'spec':{}}", "{}")).isEmpty();
  }

  @Test
  void aLevelSwitchesOffTheFeaturesAboveIt() {
    assertThat(features.newestLevel()).isEqualTo(7);
    assertThat(features.above(6).all()).containsExactly(TOML);
    assertThat(features.above(7).newestLevel()).isEqualTo(Features.FIRST_LEVEL);
  }

  @Test
  void metadataRaisesTheNewestLevelAndHoldsBackNoWrite() {
    Features marks = new Features(List.of(Feature.metadata(6, "Note")));

    assertThat(marks.newestLevel()).isEqualTo(6);
    assertThat(marks.kinds()).isEmpty();
  }

  private Optional<Feature> added(String kind, String object, String stored)
      throws JsonProcessingException {
    return features.findAdded(
        kind,
        Mapper.json().readTree(object.replace('\'', '"')),
        stored == null
            ? Optional.empty()
            : Optional.of(Mapper.json().readTree(stored.replace('\'', '"'))));
  }
}
