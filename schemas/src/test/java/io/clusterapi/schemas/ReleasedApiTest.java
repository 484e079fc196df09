package io.clusterapi.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.MachineTemplate;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A program that was compiled against a released jar of this module still compiles and runs. {@link
 * PublicSignatures#main} adds the jar of a release to the recorded signatures.
 */
class ReleasedApiTest {
  private static final Path RECORDED = Path.of("src/test/resources/released-signatures.txt");

  @Test
  void everyReleasedSignatureStillExists() throws IOException {
    Map<String, Set<String>> released = PublicSignatures.read(RECORDED);
    List<String> missing = new ArrayList<>();

    released.forEach(
        (name, members) -> {
          Set<String> present = signaturesOf(name);
          members.stream()
              .filter(member -> !present.contains(member))
              .forEach(member -> missing.add(name + " " + member));
        });

    assertThat(released).containsKeys(EventCodec.class.getName(), MachineTemplate.class.getName());
    assertThat(missing)
        .as("released members; src/main/avro-templates/record.vm keeps the constructors of records")
        .isEmpty();
  }

  @Test
  void aFormerConstructorGivesLaterFieldsTheirDefaults() {
    MachineTemplate made =
        new MachineTemplate(Map.of("a", "b"), Map.of(), Map.of(), List.of("Gate"));

    assertThat(made)
        .isEqualTo(
            MachineTemplate.newBuilder()
                .setLabels(Map.of("a", "b"))
                .setReadinessGates(List.of("Gate"))
                .build());
  }

  private static Set<String> signaturesOf(String name) {
    try {
      Class<?> type = Class.forName(name, false, ReleasedApiTest.class.getClassLoader());
      return Modifier.isPublic(type.getModifiers()) ? PublicSignatures.declaredBy(type) : Set.of();
    } catch (ClassNotFoundException e) {
      return Set.of();
    }
  }
}
