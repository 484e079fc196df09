package io.clusterapi.workload.coredns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of a Corefile when CoreDNS is upgraded. */
class CorefileMigrationTest {
  private static final String SERVER = ".:53 {\n    %s\n}\n";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.6.2 | 1.6.7  | health                                 | health {; lameduck 5s; }
          1.6.2 | 1.6.7  | health {; lameduck 9s; }               | health {; lameduck 9s; }
          1.6.7 | 1.7.0  | forward . /etc/resolv.conf             | forward . /etc/resolv.conf {; max_concurrent 1000; }
          1.6.7 | 1.8.4  | federation cluster.local {; a b; }     |
          1.6.7 | 1.7.0  | kubernetes c {; upstream; ttl 30; }    | kubernetes c {; ttl 30; }
          1.6.7 | 1.7.0  | kubernetes c {; resyncperiod 5m; }     | kubernetes c
          1.6.7 | 1.7.0  | kubernetes c {; endpoint a b; }        | kubernetes c {; endpoint a; }
          1.7.0 | 1.8.6  | kubernetes c {; transfer to *; }       | kubernetes c; transfer c {; to *; }
          1.7.0 | 1.8.0  | kubernetes c {; ttl 30; }              | kubernetes c {; ttl 30; }
          1.8.4 | 1.14.2 | health                                 | health
          1.8.4 | 1.14.2 | forward . /etc/resolv.conf             | forward . /etc/resolv.conf
          """)
  void pluginsChangeWithVersions(String from, String to, String before, String after) {
    assertThat(words(migrate(server(before), from, to)))
        .isEqualTo(words(server(after == null ? "" : after)));
  }

  /** Comments and indentation are its user's. */
  @Test
  void aCorefileThatNeedsNoChangeStaysAsItWasWritten() {
    String text = "# ours\n.:53 {\n\terrors # all\n\n  kubernetes cluster.local\n}\n";
    assertThat(migrate(text, "1.8.4", "1.14.2")).isSameAs(text);
  }

  @Test
  void whatIsNotConcernedComesThrough() {
    String text =
        """
        example.org,
        example.net {
            rewrite name regex (.*)\\.a "$1 b"
        }
        .:53 {
            health
            hosts {
                10.0.0.1 a.example.org
                fallthrough
            }
        }
        """;
    assertThat(migrate(text, "1.6.2", "1.6.7"))
        .contains("rewrite name regex (.*)\\.a \"$1 b\"")
        .contains("10.0.0.1 a.example.org")
        .contains("lameduck 5s");
  }

  @Test
  void theChangedFileIsReadAgainUnchanged() {
    String changed = migrate(server("health; forward . 8.8.8.8"), "1.6.2", "1.12.0");
    assertThat(migrate(changed, "1.6.2", "1.12.0")).isEqualTo(changed);
  }

  @ParameterizedTest
  @CsvSource({"1.5.0, 1.8.0", "1.8.0, 1.15.0"})
  void versionsNobodyKnowsAreRefusedWithTheWayOut(String from, String to) {
    assertThatThrownBy(() -> migrate(server("errors"), from, to))
        .isInstanceOf(CorefileException.class)
        .hasMessageContaining("skip-coredns");
  }

  @ParameterizedTest
  @CsvSource({
    "'. {', 'line 1 of the Corefile is not closed'",
    "'. {\n}\n}', 'line 3 of the Corefile has an unmatched closing brace'",
    "'. {\n a \"b\n}', 'a quote in line 2'",
    "'{\n}', 'begins with a brace'"
  })
  void brokenCorefilesAreRefusedWithTheLine(String text, String message) {
    assertThatThrownBy(() -> migrate(text, "1.6.2", "1.8.0")).hasMessageContaining(message);
  }

  private static String migrate(String corefile, String from, String to) {
    return CorefileMigration.migrate(
        corefile, CoreDnsVersion.ofTag(from).orElseThrow(), CoreDnsVersion.ofTag(to).orElseThrow());
  }

  private static String server(String plugins) {
    return SERVER.formatted(plugins.replace("; ", "\n"));
  }

  private static String words(String text) {
    return String.join(" ", text.trim().split("\\s+"));
  }
}
