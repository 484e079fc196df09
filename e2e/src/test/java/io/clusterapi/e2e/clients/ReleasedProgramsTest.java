package io.clusterapi.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.compatibility.LastRelease;
import io.clusterapi.e2e.compatibility.ReleasedCluster;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The last release's Python programs work on this build's topics. */
@OnThePackage
@Tag("ci")
class ReleasedProgramsTest {
  private static final String NAME = "aws-complete";
  private static final String KEY = NAME + "/" + NAME;
  private static final Path PROGRAMS = LastRelease.EXAMPLES.resolve("python");

  private final Stack stack;
  private final PackageShell shell;

  ReleasedProgramsTest(Stack stack, PackageShell shell) {
    this.stack = stack;
    this.shell = shell;
  }

  @Test
  void theySubmitAReleasedManifestAndReadTheClustersLife() throws InterruptedException {
    String manifest = LastRelease.MANIFESTS.resolve(NAME + ".yaml").toString();
    TestCluster cluster = new TestCluster(stack, NAME, NAME);

    assertThat(run("submitter.py", KEY, manifest)).contains("ACCEPTED Cluster " + NAME);
    new ReleasedCluster(stack.api(), NAME).awaitSettled();
    awaitNotification("ClusterAvailable");
    assertThat(run("submitter.py", KEY, manifest, "--delete")).contains("ACCEPTED Cluster " + NAME);
    cluster.awaitGone();
    awaitNotification("Deleted");
  }

  private void awaitNotification(String reason) {
    Awaitility.await()
        .atMost(Settings.patience())
        .until(() -> run("notifier.py", "--once"), lines -> lines.contains(KEY + " " + reason));
  }

  private String run(String program, String... arguments) {
    Stream<String> command =
        Stream.of("capi-python", PROGRAMS.resolve(program).toString(), "-b", stack.kafkaAddress());
    return shell.run(Stream.concat(command, Stream.of(arguments)).toArray(String[]::new));
  }
}
