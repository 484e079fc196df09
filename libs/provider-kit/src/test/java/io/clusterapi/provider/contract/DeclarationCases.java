package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.FailureDomain;
import io.clusterapi.http.apply.FieldOwnership;
import io.clusterapi.http.serving.ModelRules;
import io.clusterapi.http.serving.ObjectRules;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.provider.lifecycle.HostPlacement;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.DynamicTest;

/** The user's declaration counts: its values stay, and each host is where its Machine says. */
final class DeclarationCases {
  private static final ObjectRules RULES = new ModelRules();
  private static final Duration A_WHILE = Duration.ofMinutes(2);

  private final ProviderFixture fixture;
  private final ContractCases cases;

  DeclarationCases(ProviderFixture fixture, ContractCases cases) {
    this.fixture = fixture;
    this.cases = cases;
  }

  List<DynamicTest> secondApplies() {
    Map<String, List<HasMetadata>> files = new TreeMap<>(fixture.furtherFiles());
    files.put("the usual file", fixture.overFailureDomains().orElseGet(fixture::declared));
    return casesOf(files, this::applyTwice);
  }

  List<DynamicTest> placements() {
    ProviderFixture.Zones zones = fixture.zones().orElse(null);
    if (zones == null || fixture.overFailureDomains().isEmpty()) {
      return List.of();
    }
    List<DynamicTest> all =
        new ArrayList<>(casesOf(zones.pinned(), file -> placeOrRefuse(file, zones)));
    all.add(DynamicTest.dynamicTest("a misplaced host only gets a warning", () -> misplace(zones)));
    return Collections.unmodifiableList(all);
  }

  private static List<DynamicTest> casesOf(
      Map<String, List<HasMetadata>> files, Consumer<List<HasMetadata>> check) {
    return files.keySet().stream()
        .sorted()
        .map(name -> DynamicTest.dynamicTest(name, () -> check.accept(files.get(name))))
        .toList();
  }

  private void applyTwice(List<HasMetadata> file) {
    List<HasMetadata> created = new ArrayList<>();
    file.forEach(object -> created.add(Mapper.fromTree(apply(object, null), object.getClass())));
    ProviderRun run = cases.run(created);
    run.create();
    for (HasMetadata object : file) {
      String name = object.getMetadata().getName();
      ObjectNode live = Mapper.toTree(run.object(object.getClass(), name));
      ObjectNode applied = apply(object, live.deepCopy());
      for (String path : List.of("/spec", "/metadata/labels", "/metadata/annotations")) {
        assertThat((Object) applied.at(path))
            .as("%s of %s %s", path, object.getKind(), name)
            .isEqualTo(live.at(path));
      }
    }
    run.delete();
  }

  /** The object after a server-side apply and its admission. A new object has no live form. */
  private static ObjectNode apply(HasMetadata declared, ObjectNode live) {
    Kind kind = Kinds.of(declared.getClass());
    ObjectNode sent = Mapper.toTree(declared);
    if (kind.namespaced()) {
      sent.withObjectProperty("metadata").put("namespace", ProviderCluster.KEY.namespace());
    }
    ObjectNode merged =
        new FieldOwnership(kind, RULES.shape(kind))
            .apply(live, sent, "git", "", false, Instant.EPOCH);
    return merged.equals(live)
        ? live
        : RULES.admit(kind, merged, Optional.ofNullable(live), FieldValidation.STRICT).object();
  }

  private void placeOrRefuse(List<HasMetadata> file, ProviderFixture.Zones zones) {
    ProviderRun run = cases.run(file);
    List<String> domains = requestAHostInEachDomain(run);
    run.during(A_WHILE);
    int hosts = 0;
    for (int i = 0; i < domains.size(); i++) {
      String machine = "w-" + i;
      String domain = domains.get(i);
      run.until(
          machine + " has a host, or a condition names " + domain,
          () ->
              run.provisioned(machine)
                  || complaints(run, machine).stream()
                      .anyMatch(found -> found.getMessage().contains(domain)));
      if (run.provisioned(machine)) {
        assertThat(zones.ofHost().apply(run, machine)).as("zone of " + machine).isEqualTo(domain);
        hosts++;
      }
    }
    assertThat(run.surroundings().judge().hosts()).as("hosts").isEqualTo(hosts);
    run.delete();
  }

  private void misplace(ProviderFixture.Zones zones) {
    ProviderRun run = cases.run(fixture.overFailureDomains().orElseThrow());
    List<String> domains = requestAHostInEachDomain(run);
    run.until("all have hosts", () -> run.machines().stream().allMatch(run::provisioned));
    run.machines().forEach(run::joined);
    for (int i = 0; i < domains.size(); i++) {
      assertThat(zones.ofHost().apply(run, "w-" + i)).isEqualTo(domains.get(i));
    }
    List<String> hosts = hostIds(run);

    // An earlier release may have stored this state, and an administrator may move a host.
    declareDomain(run, domains.get(1));
    run.restart();
    run.during(A_WHILE);
    assertThat(complaints(run, "w-0"))
        .singleElement()
        .satisfies(warning -> {
          assertThat(warning.getReason()).isEqualTo(HostPlacement.REASON);
          assertThat(warning.getMessage()).contains("is " + domains.get(1));
        });
    assertThat(complaints(run, "w-1")).isEmpty();
    assertThat(hostIds(run)).containsExactlyInAnyOrderElementsOf(hosts);

    declareDomain(run, domains.get(0));
    run.until("the warning is gone", () -> complaints(run, "w-0").isEmpty());
    run.delete();
  }

  private static List<String> requestAHostInEachDomain(ProviderRun run) {
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    List<String> domains =
        run.cluster().getFailureDomains().stream().map(FailureDomain::getName).toList();
    assertThat(domains).hasSizeGreaterThan(1);
    for (int i = 0; i < domains.size(); i++) {
      run.provision("w-" + i, false, domains.get(i));
    }
    return domains;
  }

  private static void declareDomain(ProviderRun run, String domain) {
    run.edit(run.machineObject("w-0"), next -> Marks.annotate(next, Marks.FAILURE_DOMAIN, domain));
  }

  private List<String> hostIds(ProviderRun run) {
    return run.surroundings().judge().left().stream()
        .filter(fixture::host)
        .map(LedgerEntry::id)
        .toList();
  }

  private static List<Condition> complaints(ProviderRun run, String machine) {
    return run.machine(machine).getConditions().stream()
        .filter(condition -> condition.getStatus() == ConditionStatus.FALSE)
        .toList();
  }
}
