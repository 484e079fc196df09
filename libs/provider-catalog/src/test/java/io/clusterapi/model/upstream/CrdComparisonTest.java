package io.clusterapi.model.upstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrdComparisonTest {
  private static final String CRD =
      """
      ---
      kind: CustomResourceDefinition
      metadata: {name: %1$s.example.com}
      spec:
        group: example.com
        names: {kind: %1$s}
        versions:
        - {name: %2$s, served: true, schema: {openAPIV3Schema: {properties: {%3$s}}}}
      """;

  @TempDir Path root;

  @BeforeEach
  void describeOurSide() throws IOException {
    write(
        "docs/reference/fields.md",
        """
        ### Edits
        | `Disk spec.size` | is reported |
        ### Rejected
        | `Disk spec.{left, right}.key` | `"a"` | not supported |
        - `right` of a Disk or Tape: `mode` and `other`.
        ### No effect
        | `Disk spec.parts[].name` | unused |
        ## Omitted
        | `{Card, Reel}`, `Tape v0` | obsolete |
        | `{Disk, Tape} status.{phase, reason}` | see the conditions |
        """);
    write(
        "deploy/kubernetes/crds/all.yaml",
        CRD.formatted("Tape", "v1", "")
            + CRD.formatted(
                "Disk",
                "v1",
                """
                status: {}, spec: {properties: {size: {type: integer},
                      left: {properties: {key: {}}}, right: {properties: {key: {}}},
                      parts: {items: {properties: {name: {}}}}, tags: {additionalProperties: {}},
                      free: {x-kubernetes-preserve-unknown-fields: true}}}\
                """));
  }

  @Test
  void eachGapIsListedOnceAtItsTopmostField() throws IOException {
    write(
        "upstream/config/crds.yaml",
        CRD.formatted("Drum", "v1", "")
            + CRD.formatted("Tape", "v2", "")
            + CRD.formatted(
                "Disk",
                "v1",
                """
                metadata: {}, status: {properties: {full: {}}}, spec: {properties: {
                      size: {type: string}, cache: {properties: {size: {}}},
                      left: {properties: {key: {}}}, right: {properties: {key: {}, mode: {}}},
                      parts: {items: {properties: {name: {}, label: {}}}},
                      tags: {additionalProperties: {properties: {owner: {}}}},
                      free: {properties: {anything: {}}}}}\
                """));

    assertThat(CrdComparison.compare(root, root.resolve("upstream")))
        .map(gap -> gap.toString().replaceAll(" +", " "))
        .containsExactlyInAnyOrder(
            "missing kind Drum example.com",
            "missing version Tape v2",
            "missing status Disk status.full",
            "missing field Disk spec.cache",
            "missing field Disk spec.parts[].label",
            "missing field Disk spec.tags.*.owner",
            "other type Disk spec.size is string",
            "rejected Disk spec.left.key",
            "rejected Disk spec.right.key",
            "rejected Disk spec.right.mode",
            "ignored Disk spec.parts[].name");
  }

  @Test
  void whatThePageExplainsIsNotMissing() throws IOException {
    write(
        "upstream/crds.yaml",
        CRD.formatted("Reel", "v1", "")
            + CRD.formatted("ReelTemplate", "v1", "")
            + CRD.formatted("Tape", "v0", "")
            + CRD.formatted(
                "Disk",
                "v1",
                "status: {properties: {reason: {}}}, spec: {properties: {tags: {properties: {a: {}}}}}"));

    assertThat(CrdComparison.compare(root, root.resolve("upstream")))
        .allMatch(CrdComparison.Gap::isExplained)
        .map(gap -> gap.toString().replaceAll(" +", " "))
        .containsExactlyInAnyOrder(
            "omitted Reel example.com",
            "omitted ReelTemplate example.com",
            "omitted Tape v0",
            "omitted Disk status.reason");
  }

  @Test
  void aDirectoryWithoutCrdsIsNotReportedAsEqual() throws IOException {
    write("upstream/patch.yaml", "kind: CustomResourceDefinition");

    assertThatThrownBy(() -> CrdComparison.compare(root, root.resolve("upstream")))
        .hasMessageContaining("found none");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }
}
