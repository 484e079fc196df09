package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.model.Kind;
import io.clusterapi.model.admission.ChangedPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * An accepted change has its effect. Each field of each kind is set, changed and removed in a
 * running cluster. Admission refuses the edit by the field's name, or the guide lists the field as
 * one without effect, or all of this holds:
 *
 * <ul>
 *   <li>The parts after "create A, edit to B" equal those after "create B", also for new machines.
 *   <li>The drivers apply each value that the edit changes in an existing part.
 *   <li>At least one edit of the field, or within it, changes a part or a report.
 * </ul>
 *
 * <p>The test has no cloud. It takes the word of {@link #applied} for the drivers.
 */
public abstract class ChangesContract {
  private final List<OptionalFieldsContract> clusters;

  /**
   * @param clusters supply the objects and the values of their fields
   */
  protected ChangesContract(OptionalFieldsContract... clusters) {
    this.clusters = List.of(clusters);
  }

  /**
   * The parameters that {@code PartDriver.configure} applies to an existing part, as {@code kind
   * path}. Read the driver before you add a line.
   */
  protected List<String> applied() {
    return List.of();
  }

  /** The fields whose effect the planners do not show, by kind and path, each with the reason. */
  protected Map<String, String> unseen() {
    return Map.of();
  }

  /**
   * YAML for the spec, with fields that other fields hide in a filled object. They are edited
   * again.
   */
  protected List<String> variants(Kind kind) {
    return List.of();
  }

  @TestFactory
  Stream<DynamicTest> eachAcceptedEditHasItsEffect() {
    return clusters.stream()
        .flatMap(cluster ->
            cluster.sample(ChangesContract::describesResources).stream()
                .map(kind -> DynamicTest.dynamicTest(kind.kind(), () -> check(cluster, kind))));
  }

  /** Drivers read an identity at each call. Addresses and zones have no resources of their own. */
  private static boolean describesResources(Kind kind) {
    return !kind.kind().matches(".*(Identity|IPPool|Zone|VM|PoolMachine)|IPAddress.*");
  }

  private void check(OptionalFieldsContract cluster, Kind kind) throws JsonProcessingException {
    KindEdits edits = new KindEdits(cluster, kind, applied());
    edits.tryAll(cluster.valid(kind));
    for (String variant : variants(kind)) {
      ObjectNode object = cluster.valid(kind);
      YAMLMapper yaml = new YAMLMapper();
      yaml.readerForUpdating(object.get("spec")).readValue(variant);
      List<String> fields = new ArrayList<>();
      yaml.readTree(variant).fieldNames().forEachRemaining(name -> fields.add("spec." + name));
      assertThat(edits.tryOut(object, field -> ChangedPaths.isIn(fields, field)))
          .as("edits of the variant %s", variant)
          .isNotEmpty();
    }

    Map<String, String> faults = new TreeMap<>(edits.faults());
    List<String> excused =
        unseen().keySet().stream().filter(field -> field.startsWith(kind.kind() + " ")).toList();
    int found = faults.size();
    faults.keySet().removeIf(field -> ChangedPaths.isIn(excused, field));
    System.out.printf(
        "%s: %s, %d of them unseen%n", kind.kind(), edits.summary(), found - faults.size());
    faults.forEach((field, fault) -> System.out.println("  " + field + ": " + fault));
    assertThat(faults).as("accepted edits without their effect").isEmpty();
  }
}
