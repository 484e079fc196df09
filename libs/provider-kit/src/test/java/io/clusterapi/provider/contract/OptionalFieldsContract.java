package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.testing.OptionalFields;
import io.clusterapi.loop.testing.Samples;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.service.ProviderService;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Every optional field may be left out. For each kind of a provider, objects with every field
 * filled are made from its schema; then each field and each subtree is left out, set to null and
 * set to empty, one at a time. What the API admits is planned when it is new and in a running
 * cluster, and no planner may throw. What the API refuses has to be refused with the field's name.
 *
 * <p>A provider subclasses it with its service and the objects of a small cluster:
 *
 * <pre>{@code
 * class MaasOptionalFieldsTest extends OptionalFieldsContract {
 *   MaasOptionalFieldsTest() {
 *     super(new MaasService(), List.of(MaasFixture.cluster(), MaasFixture.template()));
 *   }
 * }
 * }</pre>
 *
 * <p>The objects include one of each further kind that can be created (identities, failure
 * domains). The test then names the fields for which it found no value that is accepted and which
 * the guide does not call refused: give them one in {@link #values}, or name them in {@link
 * #never}.
 */
public abstract class OptionalFieldsContract {
  private static final int SHOWN = 30;

  /** A sample has one kind of so many, and of that kind one field of so many. */
  private static final int SHARE = 3;

  final PlannedCluster cluster;
  private final List<Kind> kinds;
  private final List<HasMetadata> declared;
  final List<FieldsPage.Line> guide;

  protected OptionalFieldsContract(ProviderService<?, ?, ?> service, List<HasMetadata> declared) {
    this.declared = declared;
    this.cluster = new PlannedCluster(service, declared, this::attributes);
    String model = service.controllers().getFirst().type().getPackageName();
    this.guide = FieldsPage.of(model.substring(model.lastIndexOf('.') + 1));
    this.kinds =
        Kinds.all().stream()
            .filter(kind ->
                kind.type().getPackageName().equals(model)
                    || declared.stream().anyMatch(kind.type()::isInstance))
            .toList();
  }

  /** The cloud's description of a created part, as far as planners read it. */
  protected Map<String, String> attributes(PartRequest request) {
    return Map.of();
  }

  /**
   * JSON for fields whose value the test cannot guess, by kind and path without indices: {@code
   * AWSCluster spec.network.vpc.id}.
   */
  protected Map<String, String> values() {
    return Map.of();
  }

  /** Fields, with everything in them, that none of these objects can have, by kind and path. */
  protected Set<String> never() {
    return Set.of();
  }

  /** Whether to test the kind; a subclass for a second cluster need not repeat the others. */
  protected boolean covers(Kind kind) {
    return true;
  }

  /** The path under which the guide lists a field that two kinds share. */
  protected String listedAs(String path) {
    return path;
  }

  /** Whether the kinds are so large that a run takes only a sample of them and of their fields. */
  protected boolean isSampled() {
    return false;
  }

  /** Once in how many turns each case is tried. */
  final int turns() {
    return isSampled() ? SHARE : 1;
  }

  /** The wanted kinds of this run. */
  final List<Kind> sample(Predicate<Kind> wanted) {
    List<Kind> all = kinds.stream().filter(this::covers).filter(wanted).toList();
    return Samples.of(all, (all.size() + turns() - 1) / turns());
  }

  @TestFactory
  Stream<DynamicTest> planWithoutEachOptionalField() {
    return sample(_ -> true).stream()
        .map(kind -> DynamicTest.dynamicTest(kind.kind(), () -> leaveOutEachField(kind)));
  }

  private void leaveOutEachField(Kind kind) {
    OptionalFields found =
        OptionalFields.leaveOut(kind, valid(kind), values(kind), cluster, turns());
    assertThat(found.failures().stream().limit(SHOWN))
        .as("%d failures with a field left out", found.failures().size())
        .isEmpty();
    Set<String> unfilled = new TreeSet<>();
    found.unfilled().stream()
        .map(path -> kind.kind() + " " + path)
        .filter(path -> !refusedByGuide(path))
        .forEach(unfilled::add);
    assertThat(unfilled)
        .as("fields without a value that is accepted: add them to values() or to never()")
        .isEqualTo(new TreeSet<>(never().stream().filter(path -> of(kind, path)).toList()));
  }

  /**
   * The guide lists the fields of machines and clusters once, without repeating them for templates.
   */
  private boolean refusedByGuide(String path) {
    String declared = path.replace("Template spec.template.", " ");
    return guide.stream()
        .filter(FieldsPage.Line::refused)
        .anyMatch(line ->
            Stream.of(declared, listedAs(declared))
                .anyMatch(one -> (one + ".").startsWith(line.path().replace("[]", "") + ".")));
  }

  /** A value for a template also applies to the objects made from it. */
  Map<String, String> values(Kind kind) {
    Map<String, String> values = new HashMap<>();
    values()
        .forEach((path, json) -> {
          for (String one : List.of(path.replace("Template spec.template.", " "), path)) {
            if (of(kind, one)) {
              values.put(one.substring(kind.kind().length() + 1), json);
            }
          }
        });
    return values;
  }

  private static boolean of(Kind kind, String path) {
    return path.startsWith(kind.kind() + " ");
  }

  /** A declared object of the kind, or one that the planners made from such objects. */
  ObjectNode valid(Kind kind) {
    HasMetadata object =
        declared.stream()
            .filter(one -> one.getClass() == kind.type())
            .findFirst()
            .or(() -> cluster.running(kind.type()))
            .orElseThrow(() -> new AssertionError("declare an object of kind " + kind.kind()));
    ObjectNode tree = Mapper.toTree(object);
    tree.remove("status");
    ObjectNode metadata = (ObjectNode) tree.get("metadata");
    metadata.retain("name", "labels", "annotations", "ownerReferences");
    if (kind.namespaced()) {
      metadata.put("namespace", ProviderCluster.KEY.namespace());
    }
    return tree;
  }
}
