package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.ProviderPolicy;
import io.clusterapi.model.check.CheckReport;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Finding.Result;
import io.clusterapi.model.check.MachineGroup;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.check.ClusterCheck;
import io.clusterapi.provider.check.planning.CheckRules;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.Strictness;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks clusters with the shipped policy and with short pages. No check may make a writing call.
 */
public abstract class CheckContract<F extends ProviderFixture> extends OnSimulator<F> {
  /**
   * Rights that the policy loses. {@code PRIVILEGE on TYPE} concerns only those objects of vCenter.
   */
  protected final Set<String> withheld = ConcurrentHashMap.newKeySet();

  /** The failure domains of the machine templates. */
  protected final List<String> domains = new ArrayList<>();

  private final Set<String> malformed = ConcurrentHashMap.newKeySet();
  private final String readingCalls;
  private Surroundings around;

  /**
   * @param readingCalls matches the calls, {@code service:Action}, that a check may make
   */
  protected CheckContract(F fixture, String readingCalls) {
    super(fixture);
    this.readingCalls = readingCalls;
  }

  protected abstract CloudCheck cloudCheck(Surroundings around);

  @BeforeEach
  final void surround() {
    around = run(fixture.declared().toArray(HasMetadata[]::new)).surroundings();
  }

  @Test
  void aSoundClusterPassesWithItsZonesAndItsPool() {
    List<HasMetadata> objects =
        new ArrayList<>(fixture.overFailureDomains().orElseGet(fixture::declared));
    if (fixture instanceof PoolFixture pools) {
      objects.add(pools.declarePool("pool"));
    }
    assertThat(check(objects)).isEmpty();
  }

  /**
   * Checks the fixture's objects with one change.
   *
   * @param patch YAML, which is merged into the spec of the object of this kind. A pool joins the
   *     objects if it has the kind.
   */
  protected final List<Finding> check(String kind, String patch) {
    List<HasMetadata> objects = new ArrayList<>(fixture.declared());
    if (kind.endsWith("Pool")) {
      objects.add(((PoolFixture) fixture).declarePool("pool"));
    }
    assertThat(objects).map(HasMetadata::getKind).contains(kind);
    objects.replaceAll(one -> one.getKind().equals(kind) ? patched(one, patch) : one);
    return check(objects);
  }

  protected final List<Finding> check() {
    return check(fixture.declared());
  }

  /** The findings that have not passed. A machine template gets two machines, and a pool three. */
  protected final List<Finding> check(List<HasMetadata> declared) {

    return check(request(declared, domains));
  }

  /** The check that precedes the deletion of a control-plane Machine. It needs no quota. */
  protected final List<Finding> checkSuccessor(List<HasMetadata> declared) {
    CheckRequest request = request(declared, List.of());
    MachineGroup like = request.groups().getFirst();
    MachineGroup plane =
        new MachineGroup(
            "KubeadmControlPlane",
            "demo",
            true,
            like.infrastructureKind(),
            like.infrastructureName(),
            like.version(),
            List.of(),
            0);
    return check(new CheckRequest(request.cluster(), List.of(plane), request.objects()));
  }

  /** Checks the objects of a running cluster. */
  protected final List<Finding> checkStored(ProviderRun run) {
    return check(request(List.copyOf(run.snapshot().objects().values()), domains), run.snapshot());
  }

  private List<Finding> check(CheckRequest request) {
    return check(request, new ProviderCluster(fixture.service(), around.clock()));
  }

  private List<Finding> check(CheckRequest request, ProviderCluster stored) {
    Faults faults = cloud.simulator().faults();
    Map<String, Integer> before = faults.calls();
    faults.enforce(shippedPolicy(request));

    CheckReport report =
        new ClusterCheck(fixture.service(), cloudCheck(around), request, stored)
            .run(around.secrets());

    assertThat(faults.calls().entrySet())
        .filteredOn(call -> !call.getValue().equals(before.get(call.getKey())))
        .allMatch(call -> call.getKey().matches(readingCalls));
    assertThat(malformed).isEmpty();
    assertThat(report.findings()).isNotEmpty();
    return report.findings().stream().filter(one -> one.result() != Result.PASSED).toList();
  }

  private static HasMetadata patched(HasMetadata object, String patch) {
    ObjectNode tree = Mapper.toTree(object);
    JsonNode spec =
        tree.at(object.getKind().endsWith("Template") ? "/spec/template/spec" : "/spec");
    try {
      new YAMLMapper().readerForUpdating(spec).readValue("{" + patch + "}");
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(patch, e);
    }
    return Mapper.fromTree(tree, object.getClass());
  }

  /** The request that the gateway would send for these objects. */
  public static CheckRequest request(List<HasMetadata> declared, List<String> domains) {
    ObjectNode cluster = Mapper.json().createObjectNode().put("kind", "Cluster");
    cluster.putObject("metadata").put("name", "demo").put("namespace", "default");
    // With this port, the parts of a stored AWSCluster wait for the control plane.
    cluster.withObject("/spec/clusterNetwork").put("apiServerPort", 443);
    ObjectNode plane =
        cluster
            .withObject("/spec/controlPlaneRef")
            .put("kind", "KubeadmControlPlane")
            .put("name", "demo");
    List<ObjectNode> objects = new ArrayList<>();
    List<MachineGroup> groups = new ArrayList<>();
    for (HasMetadata object : declared) {
      String kind = object.getKind();
      String name = object.getMetadata().getName();
      object
          .getMetadata()
          .setNamespace(Kinds.of(object.getClass()).namespaced() ? "default" : null);
      objects.add(Mapper.toTree(object));
      if (kind.endsWith("Cluster")) {
        cluster.withObject("/spec/infrastructureRef").put("kind", kind).put("name", name);
      } else if (kind.endsWith("ControlPlane")) {
        plane.put("kind", kind);
      } else if (kind.endsWith("Template")) {
        groups.add(
            new MachineGroup("MachineDeployment", name, false, kind, name, "v1.35.3", domains, 2));
      } else if (kind.endsWith("Pool")) {
        groups.add(
            new MachineGroup("MachinePool", name, false, kind, name, "v1.35.3", List.of(), 3));
      }
    }
    return new CheckRequest(cluster, groups, objects);
  }

  private Strictness shippedPolicy(CheckRequest request) {
    Set<String> granted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    ProviderCatalog.of(fixture.service().owner())
        .flatMap(ProviderDescriptor::policy)
        .ifPresent(policy -> {
          List<String> features = new ArrayList<>(policy.featuresOf(request.objects()));
          policy.features().stream().filter(CheckRules.FEATURE::equals).forEach(features::add);
          granted.addAll(ProviderPolicy.actions(policy.rights(features)));
        });
    withheld.forEach(granted::remove);
    return new Strictness() {
      @Override
      public void inspect(Strictness.Request sent) {
        malformed.addAll(fixture.findProblems(sent));
      }

      @Override
      public boolean cutsPages() {
        return true;
      }

      @Override
      public boolean checksModels() {
        return true;
      }

      @Override
      public boolean allows(String right) {
        return granted.contains(right);
      }

      @Override
      public Collection<String> listRights() {
        return granted;
      }

      @Override
      public boolean holds(String privilege, String type) {
        return allows(privilege) && !withheld.contains(privilege + " on " + type);
      }
    };
  }

  protected final void limit(String quota, int most) {
    faults(new Fault(null, Fault.Kind.QUOTA, null, 0, null, 0, null, null, quota, most));
  }

  /**
   * @param place kind and field of the only finding
   */
  protected static void assertFailed(List<Finding> findings, String place, String words) {
    assertThat(findings)
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.result()).isEqualTo(Result.FAILED);
          assertThat(finding.kind() + " " + finding.field()).isEqualTo(place);
          assertThat(finding.found()).contains(words);
          assertThat(finding.remedy()).isNotBlank();
        });
  }

  protected static void assertUnknown(List<Finding> findings, String subject, String... words) {
    assertThat(findings)
        .isNotEmpty()
        .allSatisfy(finding -> {
          assertThat(finding.result()).isEqualTo(Result.UNKNOWN);
          assertThat(finding.subject()).isEqualTo(subject);
          assertThat(finding.found() + " " + finding.remedy()).contains(words);
        });
  }
}
