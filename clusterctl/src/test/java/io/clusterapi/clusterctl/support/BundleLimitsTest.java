package io.clusterapi.clusterctl.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

class BundleLimitsTest {
  private static ObjectNode cluster(String namespace, String name, boolean available) {
    ObjectNode cluster = Mapper.json().createObjectNode();
    cluster.putObject("metadata").put("namespace", namespace).put("name", name);
    cluster
        .withArray("/status/conditions")
        .addObject()
        .put("type", "Available")
        .put("status", available ? "True" : "False");
    return cluster;
  }

  @Test
  void amongThreeThousandClustersThoseInTroubleAreChosenAndNoTenantHidesAnother() {
    FleetList fleet = new FleetList(Set.of(new Scope("fine", "c7")));
    for (int i = 0; i < 2_900; i++) {
      fleet.add(cluster("fine", "c" + i, true));
    }
    for (int i = 0; i < 99; i++) {
      fleet.add(cluster("loud", "c" + i, false));
    }
    fleet.add(cluster("quiet", "shop", false));
    assertThat(fleet.choose(20))
        .hasSize(20)
        .contains(new Scope("quiet", "shop"))
        .noneMatch(chosen -> chosen.namespace().equals("fine"));
    assertThat(fleet.choose(101)).endsWith(new Scope("fine", "c7"));
    assertThat(fleet.lines()).hasSize(3_001);
  }

  @Test
  void noNameLeavesTheFolderAndNoTextSteersATerminal() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (BundleArchive archive = new BundleArchive(bytes, "../top")) {
      archive.addLines(List.of("a\u001b[2J\nforged password=hunter2"), "..", "/etc", "", "c:\\x");
    }
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      assertThat(zip.getNextEntry().getName()).isEqualTo("..%2Ftop/%%2E%2E/%2Fetc/%/c%3A%5Cx");
      assertThat(zip).hasContent("a [2J forged password=[hidden]\n");
    }
  }

  @Test
  void objectsBeyondTheLimitAreLeftOutAndNamed() {
    Gaps gaps = new Gaps();
    ObjectSet objects = new ObjectSet(null, gaps, "Cluster a/b");
    String filler = "x".repeat(1 << 20);
    long taken =
        IntStream.range(0, 20)
            .filter(i -> objects.add(cluster("a", "c" + i, true).put("spec", filler)))
            .count();
    assertThat(taken).isEqualTo(8);
    assertThat(gaps.lines()).containsExactly("Some objects of Cluster a/b: they exceed 8 MiB");
  }
}
