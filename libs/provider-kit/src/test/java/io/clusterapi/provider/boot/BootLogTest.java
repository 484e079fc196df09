package io.clusterapi.provider.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BootLogTest {
  private static final String RUNCMD_FAILED =
      "2026-01-05 10:00:09,100 - cc_scripts_user.py[WARNING]: Failed to run module scripts_user (scripts in /var/lib/cloud/instance/scripts)\n";

  @Test
  void aSerialConsoleShowsKubeadmsPhaseAndCauses() {
    String console =
        """
        [   40.100000] cloud-init[901]: [2026-01-05 10:00:07] [preflight] Running pre-flight checks\r
        [   40.200000] audit: type=1400 apparmor="STATUS"\r
        [   41.000000] cloud-init[901]: [2026-01-05 10:00:08] error execution phase preflight: [preflight] Some fatal errors occurred:\r
        [\033[0;32m  OK  \033[0m] Started Daily apt upgrade.\r
        [   41.100000] cloud-init[901]: [2026-01-05 10:00:08] \t[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2\r
        [   41.200000] cloud-init[901]: [2026-01-05 10:00:08] To see the stack trace of this error execute with --v=5 or higher\r
        [   41.300000] cloud-init[901]: Cloud-init v. 24.4 finished\r
        """;

    assertThat(BootLog.failure(console).orElseThrow().message())
        .isEqualTo(
            """
            kubeadm's phase preflight failed. Last lines:
              [preflight] Running pre-flight checks
              error execution phase preflight: [preflight] Some fatal errors occurred:
              [ERROR NumCPU]: the number of available CPUs 1 is less than the required 2\
            """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "error: error execution phase control-plane-join/etcd: timeout | kubeadm's phase control-plane-join/etcd",
        "To see the stack trace of this error execute with --v=5 or higher | kubeadm",
        "/var/lib/cloud/instance/scripts/runcmd: 3: kubeadm: not found | The start of kubeadm",
        "E: Unable to locate package nothing | A command of cloud-init's runcmd",
        "x - util.py[WARNING]: Running module write-files (<module>) failed | cloud-init's module write_files",
        "x - util.py[WARNING]: Failed loading yaml blob. Invalid format at line 3 | cloud-init's reading of the user data"
      })
  void theFirstFailedStepIsNamed(String line, String step) {
    assertThat(BootLog.failure(line + "\n" + RUNCMD_FAILED).orElseThrow().step()).isEqualTo(step);
  }

  @Test
  void aGoodOrUnfinishedBootIsNoFailure() {
    assertThat(BootLog.failure("")).isEmpty();
    assertThat(
            BootLog.failure(
                """
                x - util.py[WARNING]: failed stage init
                bootstrap data: secret 1 is left for the provider to delete
                [WARNING SystemVerification]: missing optional cgroups: hugetlb
                This node has joined the cluster:
                """))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "kubeadm join 10.0.0.1:6443 --token abcdef.0123456789abcdef --v=2 | kubeadm join 10.0.0.1:6443 --token [hidden] --v=2",
        "the bootstrap token \"abcdef.0123456789abcdef\" is invalid | the bootstrap token \"[hidden]\" is invalid",
        "e6a2eb8581237ab72a4f494f30285ec12a9694d750b9785706a83bfcbbbd2204 | [hidden]",
        "login --password 'two words' failed | login --password [hidden] failed",
        "DB_PASSWORD=two words | DB_PASSWORD=[hidden]",
        "\"aadClientSecret\": \"short\", | \"aadClientSecret\": [hidden]",
        "client-key-data: LS0t | client-key-data: [hidden]",
        "+ curl -u me:pw https://example.org | + curl [hidden]",
        "+ PW=hunter2 | + PW=[hidden]",
        "GET https://me:p@ss@example.org/a?sv=1&sig=abc%3D | GET https://[hidden]@example.org/a?sv=1&sig=[hidden]",
        "sent Bearer abc and eyJhbGciOiJSUzI1NiJ9.e30.x | sent Bearer [hidden] and [hidden]",
        "AKIAIOSFODNN7EXAMPLE wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY | [hidden] [hidden]"
      })
  void secretsAreHidden(String line, String shown) {
    assertThat(BootLog.lastLines(line)).containsExactly(shown);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[ERROR FileAvailable--etc-kubernetes-manifests-kube-apiserver.yaml]: /etc/kubernetes/manifests/kube-apiserver.yaml already exists",
        "Get \"https://demo-apiserver-123.elb.eu-central-1.amazonaws.com:6443/api/v1/namespaces/kube-public/configmaps/cluster-info?timeout=10s\": i/o timeout",
        "could not find a JWS signature in the cluster-info ConfigMap for token ID \"abcdef\""
      })
  void usualErrorsStayWhole(String line) {
    assertThat(BootLog.lastLines(line)).containsExactly(line);
  }

  @Test
  void keysAreHiddenAlsoWhenTheLogHasOnlyAPartOfThem() {
    String begin = "-----BEGIN RSA PRIVATE KEY-----\n";
    String body = "MIIEow\nab==\n";
    String end = "-----END RSA PRIVATE KEY-----\n";

    assertThat(BootLog.lastLines("a b\n" + begin + body + end + "done"))
        .containsExactly("a b", "[hidden]", "done");
    assertThat(BootLog.lastLines(body + end + "done")).containsExactly("done");
    assertThat(BootLog.lastLines(begin + body + "it broke"))
        .containsExactly("[hidden]", "it broke");
    assertThat(BootLog.lastLines("got " + (begin + body + end).replace("\n", "\\n")))
        .containsExactly("got [hidden]");
  }

  @Test
  void aHugeLogGivesAShortMessage() {
    String log = "word ".repeat(1_000_000) + "\n" + ("word ".repeat(1000) + "\n").repeat(500);

    List<String> lines = BootLog.failure(log + RUNCMD_FAILED).orElseThrow().lastLines();

    assertThat(lines).hasSize(6).allSatisfy(line -> assertThat(line).hasSizeLessThan(310));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "bootstrap data: cannot read secret 0 of 2 | The download of the bootstrap data",
        "x - util.py[WARNING]: Boothooks script /var/lib/cloud/part-001 execution error | A boothook of cloud-init",
        "x - jinja_template.py[WARNING]: Ignoring jinja template for part-001: no ds | cloud-init's rendering of the Jinja template in the user data"
      })
  void lostBootstrapDataIsAFailureUnlessKubeadmStarts(String line, String step) {
    assertThat(BootLog.failure(line).map(BootFailure::step)).contains(step);
    assertThat(BootLog.failure(line + "\n[preflight] Running pre-flight checks")).isEmpty();
  }

  @Test
  void aJinjaErrorDoesNotQuoteTheUserData() {
    assertThat(
            BootLog.failure("[WARNING]: Ignoring jinja template for part-001. line 4: {{ hunter2")
                .orElseThrow()
                .lastLines())
        .isEmpty();
  }
}
