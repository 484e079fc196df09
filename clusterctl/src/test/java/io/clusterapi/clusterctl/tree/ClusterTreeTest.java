package io.clusterapi.clusterctl.tree;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.TestObjects;
import io.clusterapi.text.TerminalText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterTreeTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  @Test
  void groupsMachinesInTheSameStateAndShowsProblems() {
    golden("tree.txt", TreeOptions.DEFAULT);
  }

  @Test
  void showsEachMachineWithoutGrouping() {
    golden("tree-ungrouped.txt", TreeOptions.DEFAULT.withGrouping(false));
  }

  @Test
  void showsEverything() {
    golden("tree-everything.txt", new TreeOptions("all", true, true, true, true, false, false, 0));
  }

  @Test
  void showsConditionsWithMessages() {
    golden(
        "tree-notable.txt",
        TreeOptions.DEFAULT.withShowConditions("Cluster!,Machine/demo-md-0-x-c"));
  }

  @Test
  void fitsANarrowTerminal() {
    golden("tree-compact.txt", TreeOptions.DEFAULT.withColumns(80));
    golden(
        "tree-compact-conditions.txt",
        TreeOptions.DEFAULT.withColumns(80).withShowConditions("all").withGrouping(false));
    for (int columns = 60; columns < 200; columns++) {
      int most = columns;
      assertThat(ClusterTree.render(building(), TreeOptions.DEFAULT.withColumns(columns), NOON))
          .allSatisfy(line -> assertThat(line.length()).as(line).isLessThanOrEqualTo(most));
    }
  }

  @Test
  void coloursAreAddedWithoutMovingColumns() {
    List<String> plain = ClusterTree.render(building(), TreeOptions.DEFAULT, NOON);
    List<String> painted =
        ClusterTree.render(building(), TreeOptions.DEFAULT.withColor(true), NOON).stream()
            .map(TerminalText::render)
            .toList();

    assertThat(String.join("\n", painted))
        .contains(
            "\u001b[31mFalse\u001b[0m", "\u001b[32mTrue\u001b[0m", "\u001b[33mUnknown\u001b[0m");
    assertThat(
            painted.stream()
                .map(line -> line.replaceAll("\u001b\\[[0-9;]*m", "").stripTrailing())
                .toList())
        .isEqualTo(plain);
  }

  @Test
  void aNewClusterHasOneLine() {
    ObjectNode cluster = TestObjects.read("building.yaml").getFirst();
    cluster.remove("status");

    assertThat(
            ClusterTree.render(
                new ClusterObjects(
                    cluster,
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of()),
                TreeOptions.DEFAULT,
                NOON))
        .containsExactly(
            "NAME               REPLICAS  AVAILABLE  READY  UP TO DATE  STATUS  REASON  SINCE "
                + " MESSAGE",
            "Cluster team/demo");
  }

  @Test
  void twoThousandMachinesWithMessagesOfTheirOwnShareALine() {
    List<ObjectNode> objects = new ArrayList<>(List.of(building().cluster()));
    for (int i = 0; i < 2_000; i++) {
      ObjectNode machine = objects.getFirst().objectNode().put("kind", "Machine");
      machine.putObject("metadata").put("name", "m" + i).put("uid", "u" + i);
      machine
          .withArray("/status/conditions")
          .addObject()
          .put("type", "HealthCheckSucceeded")
          .put("status", "False")
          .put("message", "Node m" + i + " is silent");
      objects.add(machine);
    }

    List<String> lines =
        ClusterTree.render(ClusterObjects.among(objects).orElseThrow(), TreeOptions.DEFAULT, NOON);

    assertThat(lines).hasSizeLessThan(20);
    assertThat(String.join("\n", lines)).contains("2000 Machines...", "Node m0 is silent");
  }

  @Test
  void aPoolIsShownWithItsMachines() {
    ClusterObjects all = building();
    ObjectNode pool = all.machineSets().getFirst().deepCopy().put("kind", "MachinePool");
    ClusterObjects withPool =
        new ClusterObjects(
            all.cluster(),
            Optional.empty(),
            all.controlPlane(),
            List.of(),
            List.of(pool),
            List.of(),
            all.machines(),
            List.of(),
            List.of());

    TreeNode shown =
        ClusterTree.of(withPool, TreeOptions.DEFAULT).children().get(1).children().getFirst();

    assertThat(shown.label()).startsWith("MachinePool team/").contains(", v1.");
    assertThat(shown.children()).isNotEmpty();
  }

  @Test
  void claimsWithAnAddressShareALineAndAWaitingClaimHasItsOwn() {
    List<ObjectNode> objects = new ArrayList<>(List.of(building().cluster()));
    for (String name : List.of("a", "b", "waiting")) {
      ObjectNode claim = objects.getFirst().objectNode().put("kind", "IPAddressClaim");
      claim.putObject("metadata").put("name", name);
      if (!name.equals("waiting")) {
        claim.withObject("/status/addressRef").put("name", name);
      }
      objects.add(claim);
    }

    TreeNode addresses =
        ClusterTree.of(ClusterObjects.among(objects).orElseThrow(), TreeOptions.DEFAULT)
            .children()
            .getFirst();

    assertThat(addresses.children())
        .extracting(TreeNode::label)
        .containsExactly("2 IPAddressClaims...", "IPAddressClaim waiting");
  }

  @Test
  void theTreeAsDataHasTheSameContent() {
    String json =
        TreeDocument.of(ClusterTree.of(building(), TreeOptions.DEFAULT)).toPrettyString() + "\n";

    assertThat(json).isEqualTo(TestObjects.golden("tree.json", json));
  }

  @ParameterizedTest
  @CsvSource({
    "0,0s",
    "119,119s",
    "120,2m",
    "125,2m5s",
    "599,9m59s",
    "600,10m",
    "10799,179m",
    "10800,3h",
    "12000,3h20m",
    "28800,8h",
    "172799,47h",
    "172800,2d",
    "176400,2d1h",
    "691200,8d",
    "63072000,2y",
    "63158400,2y1d",
    "252288000,8y",
    "-5,0s"
  })
  void agesAreShownAsKubectlDoes(long seconds, String age) {
    assertThat(Ages.of(Duration.ofSeconds(seconds))).isEqualTo(age);
  }

  @Test
  void longLinesAreCutWithoutBreakingColours() {
    assertThat(Ansi.cut("\u001b[31mabcdef\u001b[0m", 3)).isEqualTo("\u001b[31mabc\u001b[0m");
    assertThat(Ansi.cut("├─ab", 3)).isEqualTo("├─a");
    assertThat(Ansi.cut("ab", 3)).isEqualTo("ab");
  }

  private static void golden(String name, TreeOptions options) {
    String text = String.join("\n", ClusterTree.render(building(), options, NOON)) + "\n";
    assertThat(text).isEqualTo(TestObjects.golden(name, text));
  }

  private static ClusterObjects building() {
    List<ObjectNode> all = TestObjects.read("building.yaml");
    return new ClusterObjects(
        all.getFirst(),
        kind(all, "AWSCluster").stream().findFirst(),
        kind(all, "KubeadmControlPlane").stream().findFirst(),
        kind(all, "MachineDeployment"),
        kind(all, "MachinePool"),
        kind(all, "MachineSet"),
        kind(all, "Machine"),
        kind(all, "AWSMachine"),
        List.of("crs-ccm"));
  }

  private static List<ObjectNode> kind(List<ObjectNode> all, String kind) {
    return all.stream().filter(object -> object.path("kind").asText().equals(kind)).toList();
  }
}
