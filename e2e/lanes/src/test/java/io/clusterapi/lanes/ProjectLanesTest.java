package io.clusterapi.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** No test of this project is out of reach. */
class ProjectLanesTest {
  private static final Path ROOT = Path.of(System.getProperty("capi.root", "../.."));

  private static List<TestClass> classes;
  private static Tables tables;

  @BeforeAll
  static void read() throws IOException {
    classes = TestSources.read(ROOT);
    tables = Tables.read(ROOT);
  }

  @Test
  void theTablesFitTheClasses() {
    assertThat(problemsWith()).isEmpty();
  }

  @Test
  void aPartMustReportEachClass() {
    Parts parts = parts();
    Stream<Part> all =
        Stream.of(List.of(parts.daily()), CiPlan.usual(parts), parts.longParts().values())
            .flatMap(some -> some.stream());

    assertThat(classesOf(all)).containsAll(classes.stream().map(TestClass::name).toList());
  }

  @Test
  void eachPartMustEndOnAUsualMachine() {
    assertThat(CiPlan.usual(parts())).noneMatch(Part::optional);
  }

  @Test
  void theTestsOfTheReadmeMustEndOnASlowMachine() {
    Stream<Part> required =
        Stream.concat(Stream.of(parts().daily()), CiPlan.slow(parts(), new Turn(1)).stream())
            .filter(part -> !part.optional());

    assertThat(classesOf(required))
        .contains("e2e.scenario.LifeTest", "e2e.scenario.SeedsTest")
        .containsAll(classes.stream().filter(TestClass::daily).map(TestClass::name).toList());
  }

  @Test
  void aSlowMachinePlansEachClassExceptThoseOnRealNodes() {
    List<Part> usual = new ArrayList<>(CiPlan.usual(parts()));
    usual.remove(parts().realNodes());

    assertThat(classesOf(CiPlan.slow(parts(), new Turn(1)).stream()))
        .hasSameElementsAs(classesOf(usual.stream()));
  }

  @Test
  void eachModuleComesLastInSomeTurnOfASlowMachine() {
    List<String> modules = parts().modules().stream().map(Part::name).toList();

    assertThat(
            IntStream.range(0, modules.size())
                .mapToObj(turn -> CiPlan.slow(parts(), new Turn(turn)))
                .map(queue -> queue.get(queue.size() - 1).name()))
        .containsExactlyInAnyOrderElementsOf(modules);
  }

  @Test
  void aClassInheritsTestsAndTags() {
    assertThat(classes)
        .contains(
            new TestClass(
                "services/provider-maas", "maas.MaasInheritanceTest", Set.of("ci"), Set.of()))
        .noneMatch(test -> test.name().endsWith(".InheritanceContract"));
  }

  @Test
  void classesWithoutALaneAreNamed() {
    assertThat(
            problemsWith(
                new TestClass("e2e", "e2e.NewTest", Set.of(), Set.of("long")),
                new TestClass("e2e", "e2e.SlowTest", Set.of("slow"), Set.of()),
                new TestClass("e2e", "e2e.NodesTest", Set.of("real"), Set.of()),
                new TestClass("e2e", "e2e.Checks", Set.of(), Set.of())))
        .containsExactlyInAnyOrder(
            "e2e.NewTest has no row in .ci/long-tests.txt. Add it.",
            "e2e.SlowTest has the tag slow. Use ci, long, real or simulated.",
            "e2e.NodesTest has the tag real. Put it into e2e, and add ci or long.",
            "e2e.Checks has tests that Maven does not find. End its name in Test.");
  }

  @Test
  void rowsWithoutAClassAreNamed() {
    Tables stale = new Tables(Map.of("e2e.GoneTest", 1), Map.of("e2e.GoneTest#one", "reason"));

    assertThat(parts().problems(stale))
        .contains(
            "e2e.GoneTest has no long tests. Remove its row.",
            "e2e.GoneTest#one is gone. Remove it from .ci/allowed-skips.txt");
  }

  private static Parts parts() {
    return new Parts(classes, false, List.of());
  }

  private static List<String> classesOf(Stream<Part> parts) {
    return parts.flatMap(part -> part.classes().stream()).toList();
  }

  private static List<String> problemsWith(TestClass... more) {
    List<TestClass> all = new ArrayList<>(classes);
    all.addAll(List.of(more));
    return new Parts(all, false, List.of()).problems(tables);
  }
}
