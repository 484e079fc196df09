package io.clusterapi.e2e.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.OnTheStack;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Small manifests that people's own were reduced to, applied by kubectl as they are. */
@Tag("ci")
@OnTheStack
class ReportedInputsTest {
  private static final String NAMESPACE = "reports";

  private final Stack stack;
  private final Path inputs = Settings.reportedInputs("kubectl");
  private Kubectl kubectl;
  @TempDir private Path folder;

  ReportedInputsTest(Stack stack) {
    this.stack = stack;
  }

  @BeforeEach
  void find() {
    kubectl = Kubectl.orSkip(folder, stack.local().kubeconfig());
  }

  @Test
  void a_list_is_applied() throws Exception {
    assertThat(kubectl.ok("apply", "-f", input("list"))).contains("configmap/kept");
    assertThat(kubectl.ok("apply", "-f", input("list"))).contains("configmap/kept unchanged");
    assertThat(kubectl.ok("diff", "-f", input("list"))).isEmpty();
  }

  @Test
  void a_machine_health_check_is_taken() throws Exception {
    assertThat(kubectl.ok("apply", "-f", input("kind-not-served"))).contains("workers created");
    kubectl.ok("delete", "-f", input("kind-not-served"));
  }

  @Test
  void a_refusal_names_the_field_as_it_was_written() throws Exception {
    assertThat(kubectl.refused("apply", "-f", input("unquoted-arguments-v1beta1")))
        .contains("extraArgs.audit-log-maxage")
        .doesNotContain("extraArgs[");
  }

  @Test
  void a_load_balancer_needs_no_health_check() throws Exception {
    kubectl.ok("apply", "-f", input("nlb-without-health-check"));

    await("awscluster/quiet", "--for=jsonpath={.status.ready}=true");

    kubectl.ok("delete", "-f", input("nlb-without-health-check"));
  }

  @Test
  void a_cluster_is_ready_in_the_older_version_and_goes_with_its_namespace() throws Exception {
    kubectl.ok("apply", "-f", input("small-cluster-v1beta1"));

    await("clusters.v1beta1.cluster.x-k8s.io/old", "--for=condition=Ready");
    await(
        "kubeadmcontrolplanes.v1beta1.controlplane.cluster.x-k8s.io/old",
        "--for=jsonpath={.status.ready}=true");

    kubectl.ok("label", "cluster", "old", "-n", NAMESPACE, "addons=yes");
    kubectl.ok("apply", "-f", input("resource-set-with-missing-parts"));
    await("clusterresourceset/creds", "--for=condition=ResourcesApplied=false");
    assertThat(
            kubectl.ok(
                "get",
                "clusterresourceset/creds",
                "-n",
                NAMESPACE,
                "-o",
                "jsonpath={.status.conditions[*].message}"))
        .containsAnyOf("opaque-one", "mistyped");

    kubectl.ok(
        "delete", "namespace", NAMESPACE, "--timeout=" + Settings.patience().toSeconds() + "s");
    assertThat(kubectl.ok("get", "cluster-api,secrets,configmaps", "-n", NAMESPACE))
        .contains("No resources found");
  }

  private void await(String object, String condition) throws Exception {
    assertThat(
            kubectl.ok(
                "wait",
                object,
                "-n",
                NAMESPACE,
                condition,
                "--timeout=" + Settings.patience().toSeconds() + "s"))
        .contains("condition met");
  }

  private String input(String name) {
    return inputs.resolve(name + ".yaml").toString();
  }
}
