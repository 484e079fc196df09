package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.testing.Samples;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * A mutation test of the contract suite: each family of cases fails for a provider that lacks one
 * of the tested protections, and passes for the intact one. All providers share the cases, so only
 * MAAS runs this.
 */
@Tag("ci")
@TestInstance(Lifecycle.PER_CLASS)
public abstract class ContractMutations {
  /** How many cases of a family are tried before one must fail. */
  private static final int TRIED = 3;

  /** How many lacks a run tries. Most take all the patience that a broken provider gets. */
  private static final int LACKS = 2;

  private final ProviderFixture fixture;
  private final Clouds clouds;
  private final ContractCases intact;

  protected ContractMutations(ProviderFixture fixture) {
    this.fixture = fixture;
    this.clouds = new Clouds(fixture);
    // The intact provider gets the same patience as the broken ones, so that patience cannot make
    // the difference.
    this.intact = new ContractCases(fixture, clouds, Variant.with(), null);
  }

  @AfterAll
  void stop() {
    clouds.close();
    fixture.close();
  }

  /**
   * Tests one mutant on another cloud, for a protection that MAAS does not need. Closes the
   * fixture.
   */
  public static void assertNoticed(ProviderFixture fixture, Family family, BrokenProvider broken)
      throws Throwable {
    ContractMutations mutations = new ContractMutations(fixture) {};
    try {
      mutations.notices(family, broken);
    } finally {
      mutations.stop();
    }
  }

  /** A family, and a protection whose absence its cases must notice. */
  private record Lack(Family family, BrokenProvider broken) {}

  @TestFactory
  List<DynamicTest> aFamilyNotices() {
    return lacks().stream()
        .map(lack ->
            DynamicTest.dynamicTest(
                "%s: a provider that %s".formatted(lack.family().title(), lack.broken().lack()),
                () -> notices(lack.family(), lack.broken())))
        .toList();
  }

  private List<Lack> lacks() {
    List<Lack> all = new ArrayList<>();
    for (Family family : Family.values()) {
      if (!cases(family, intact).isEmpty()) {
        family.protections().stream()
            .filter(broken -> !fixture.needless().containsKey(broken))
            .forEach(broken -> all.add(new Lack(family, broken)));
      }
    }
    return Samples.of(all, LACKS);
  }

  private void notices(Family family, BrokenProvider broken) throws Throwable {
    List<String> passed = new ArrayList<>();
    for (int i = 0; i < Math.min(TRIED, cases(family, intact).size()); i++) {
      DynamicTest missing = cases(family, without(broken)).get(i);
      if (failure(missing).isPresent()) {
        cases(family, intact).get(i).getExecutable().execute();
        return;
      }
      passed.add(missing.getDisplayName());
    }
    throw new AssertionError(
        "passed by a provider that %s, so they prove nothing of it: %s"
            .formatted(broken.lack(), passed));
  }

  /**
   * Each case must fail without at least one of its family's protections, and pass with all of
   * them. A case that nothing can fail proves nothing or repeats another. The small size checks one
   * case of one family.
   */
  @TestFactory
  List<DynamicTest> eachCaseNotices() {
    return Arrays.stream(Family.values())
        .filter(family -> Samples.allRun() || family == Family.LIFE)
        .filter(family -> !cases(family, intact).isEmpty())
        .map(family -> DynamicTest.dynamicTest(family.title(), () -> eachNotices(family)))
        .toList();
  }

  private void eachNotices(Family family) throws Throwable {
    List<DynamicTest> cases = cases(family, intact);
    List<BrokenProvider> all = new ArrayList<>(family.protections());
    all.addAll(family.further());
    List<String> blind = new ArrayList<>();
    List<Integer> numbers = Samples.of(IntStream.range(0, cases.size()).boxed().toList(), 1);
    for (int i : numbers) {
      if (noticed(family, all, i).isPresent()) {
        cases.get(i).getExecutable().execute();
      } else {
        List<BrokenProvider> others = new ArrayList<>(List.of(BrokenProvider.values()));
        others.removeAll(all);
        // Without these protections no cluster can be created and deleted, whatever the case tests.
        others.removeAll(
            List.of(BrokenProvider.KEEPS_NO_FINALIZER, BrokenProvider.REMOVES_NOTHING));
        blind.add(
            cases.get(i).getDisplayName()
                + noticed(family, others, i)
                    .map(other -> " (only a provider that %s fails it)".formatted(other.lack()))
                    .orElse(""));
      }
    }
    System.out.printf(
        "%s: %d of %d cases notice; not: %s%n",
        family.title(), numbers.size() - blind.size(), numbers.size(), blind);
    assertThat(blind).as("cases that notice nothing").isEmpty();
  }

  /** The first protection whose absence fails a case of the family. */
  private Optional<BrokenProvider> noticed(
      Family family, List<BrokenProvider> protections, int number) {
    return protections.stream()
        .filter(broken -> failure(cases(family, without(broken)).get(number)).isPresent())
        .findFirst();
  }

  private ContractCases without(BrokenProvider broken) {
    return new ContractCases(fixture, clouds, broken.variant(), intact.calls());
  }

  /** The cases of a family. Those about hosts come first, since they matter most. */
  private List<DynamicTest> cases(Family family, ContractCases cases) {
    return family.all(cases, new LifeCases(fixture, cases)).stream()
        .sorted(
            Comparator.comparing(
                test -> fixture.hostCalls().stream().noneMatch(test.getDisplayName()::contains)))
        .toList();
  }

  private static Optional<Throwable> failure(DynamicTest test) {
    try {
      test.getExecutable().execute();
      return Optional.empty();
    } catch (Throwable failure) {
      return Optional.of(failure);
    }
  }
}
