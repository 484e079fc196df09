package io.clusterapi.e2e.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.OnTheStack;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Upstream's own clusterctl reads a running cluster, and harms nothing. */
@Tag("ci")
@OnTheStack
@EnabledIfSystemProperty(named = UpstreamClusterctlTest.PROGRAM, matches = ".+")
class UpstreamClusterctlTest {
  static final String PROGRAM = "capi.e2e.upstream-clusterctl";

  private final Stack stack;
  @TempDir private Path folder;

  UpstreamClusterctlTest(Stack stack) {
    this.stack = stack;
  }

  @Test
  void itsVerbsWork() throws Exception {
    TestCluster cluster = new TestCluster(stack, "theirs", "theirs").apply(1, 1).awaitReady(1, 1);

    assertThat(run("describe cluster theirs -n theirs --show-conditions all"))
        .contains("theirs-control-plane", "theirs-md-0", "EtcdMemberHealthy");
    assertThat(run("get kubeconfig theirs -n theirs")).isEqualTo(cluster.kubeconfig().strip());
    assertThat(run("move -n theirs --dry-run")).containsIgnoringCase("clusters=1");
    var machines = cluster.machines().stream().map(one -> one.at("/metadata/uid")).toList();
    run("delete --all");

    assertThat(cluster.awaitReady(1, 1).machines())
        .extracting(one -> one.at("/metadata/uid"))
        .isEqualTo(machines);
    cluster.deleteAndAwaitGone(cluster.builtIn(1, 1));
  }

  private String run(String command) throws Exception {
    Kubectl.Run run =
        new Kubectl(Path.of(System.getProperty(PROGRAM)), folder, stack.local().kubeconfig())
            .run(
                Map.of(
                    "CLUSTERCTL_DISABLE_VERSIONCHECK", "true",
                    "HOME", folder.toString(),
                    "XDG_CONFIG_HOME", folder.toString()),
                command.split(" "));
    System.out.printf(
        "$ clusterctl %s%n%s%n", command, command.startsWith("get") ? "" : run.output());
    assertThat(run.code()).as(run.output()).isZero();
    return run.output();
  }
}
