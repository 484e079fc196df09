package io.clusterapi.e2e.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterapi.benchmarks.browser.Chromium;
import io.clusterapi.certificates.Fingerprint;
import io.clusterapi.certificates.Pem;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.e2e.manual.Page;
import io.clusterapi.e2e.manual.Reader;
import io.clusterapi.e2e.manual.Step;
import io.clusterapi.e2e.stack.Leaks;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.Component;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows sign-in.md and leaked-key.md with real Keycloak, Chromium and kubectl. Keycloak's ID
 * tokens last an hour, and each of its refresh tokens works once.
 */
@Tag("long")
class CompanyLoginTest {
  private static final Duration PROMISE = Duration.ofMinutes(5);
  private static final String CLUSTER_PAGE = "/#/clusters/team-a/demo";

  @TempDir Path folder;
  private Keycloak keycloak;
  private URI gateway;
  private String target;

  /** A person's computer, with a shell and a browser. */
  private record Desk(Path home, Reader shell, Browser browser) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      browser.close();
      shell.close();
    }
  }

  @Test
  void aCompanyLoginLeadsToKubectlAndAccessEndsWithTheIssuers() throws Exception {
    assumeTrue(Chromium.isInstalled(), Chromium.MISSING);
    assumeTrue(WorkloadCluster.kubectl().isPresent(), "this machine has no kubectl");
    try (Keycloak started = new Keycloak(folder.resolve("keycloak"));
        Stack stack = startStack(started)) {
      keycloak = started;
      gateway = stack.local().address(Component.GATEWAY);
      String ca = Files.readString(stack.local().pki().authorityCertificate());
      target = gateway + " --ca-fingerprint " + Fingerprint.of(Pem.certificate(ca));
      TestCluster demo = new TestCluster(stack, "team-a", "demo").apply(1, 1);
      keycloak.createRealm(gateway, "dev", "ops");
      demo.awaitReady(1, 1);

      try (Desk dev = newDesk("dev");
          Desk ops = newDesk("ops");
          Reader administrator = newShell(folder.resolve("administrator"))) {
        administrator.type("export KUBECONFIG=" + stack.local().kubeconfig().toAbsolutePath());
        reachTheWorkloadClusterInTwoCommands(dev);
        findTheCommandsAndTheOwnNameInTheWebUi(dev);
        logInWithoutABrowser(ops);
        assertThat(administrator.type("clusterctl get sessions dev@example.com"))
            .contains("(oidc:" + keycloak.idOf("dev") + "): 2", "WebUI", "CommandLine")
            .containsPattern("team-a +demo +edit");
        assertThat(administrator.type("clusterctl describe cluster demo -n team-a --history"))
            .contains("by dev@example.com (oidc:");

        loseAccessWithOpenWatches(dev, ops);

        administrator.with("dev@example.com", "ops@example.com");
        assertThat(administrator.follow("leaked-key.md", "A person leaves")).contains("): 2");
        assertThat(ops.shell.type("! kubectl auth whoami")).contains("run clusterctl login");
        dev.shell.type("clusterctl logout");
        assertThat(dev.shell.type("cat .kube/config; find .kube/clusterctl -type f"))
            .doesNotContain("127.", "token", ".json");
      }
      // Keycloak signs only its refresh tokens with HS512.
      Map<String, String> secrets =
          Map.of("a refresh token", "eyJhbGciOiJIUzUxMi", "a session's token", "capi-login-");
      assertThat(new Leaks(secrets).inStack(stack)).isEmpty();
    }
  }

  private void reachTheWorkloadClusterInTwoCommands(Desk dev) throws Exception {
    List<Step> steps = Page.read("sign-in.md").steps("Log in from the command line");
    assertThat(steps.stream().flatMap(step -> step.commands().stream())).hasSize(2);
    assertThat(dev.shell.type("! clusterctl login " + gateway)).contains("does not trust");

    FutureTask<String> commands = inBackground(() -> dev.shell.follow(steps));
    dev.browser.open(awaitAddress(dev.home.resolve("opened"), commands));
    keycloak.signIn(dev.browser, "dev");
    dev.browser.sees("body", "You can close this tab");

    assertThat(commands.get()).doesNotContain("Warning");
    assertThat(dev.shell.type("kubectl get pods -n kube-system")).contains("kube-apiserver");
    // The current context is the workload cluster's. This command still finds the management plane.
    dev.shell.type("clusterctl get access demo --role view --use");
    assertThat(dev.shell.type("! kubectl get secrets -n kube-system")).contains("capi:oidc:");
    dev.shell.type("kubectl config use-context capi/" + gateway.getAuthority());
    dev.shell.type("kubectl scale machinedeployment demo-md-0 --replicas=2");
  }

  private void findTheCommandsAndTheOwnNameInTheWebUi(Desk dev) throws IOException {
    Browser browser = dev.browser;
    signInToTheWebUi(browser, "dev");
    browser.sees(".entry", "dev@example.com with kubectl");
    browser.click("kubectl");
    browser.sees("#access-commands", "--role view", "--role edit");
    assertThat(browser.texts("#access-commands pre"))
        .containsExactly(
            "clusterctl login " + target,
            "clusterctl get access demo -n team-a --role view --use",
            "clusterctl get access demo -n team-a --role edit --use");
    browser.capture("command-line");
  }

  private void logInWithoutABrowser(Desk ops) throws Exception {
    FutureTask<String> login =
        inBackground(
            () -> ops.shell.type("clusterctl login --no-browser " + target + " | tee said"));
    ops.browser.open(awaitAddress(ops.home.resolve("said"), login));
    keycloak.signIn(ops.browser, "ops");
    ops.browser.clickOn("[name=accept]");
    assertThat(login.get()).contains("confirm the code", "logged in as ops@example.com");

    signInToTheWebUi(ops.browser, "ops");
    ops.browser.click("Sign out");
    ops.browser.click("Sign in with OpenID Connect");
    keycloak.confirmPassword(ops.browser);
    ops.browser.sees(".user", "ops@example.com");
  }

  /** Keycloak may have forgotten the browser after a login with offline access. */
  private void signInToTheWebUi(Browser browser, String user) {
    browser.open(CLUSTER_PAGE);
    browser.click("Sign in with OpenID Connect");
    browser.await(() ->
        assertThat(browser.texts(".user, #username"))
            .as(() -> browser.texts("body").toString())
            .isNotEmpty());
    if (browser.texts(".user").isEmpty()) {
      keycloak.signIn(browser, user);
    }
    browser.sees(".user", user + "@example.com");
  }

  private void loseAccessWithOpenWatches(Desk dev, Desk ops) throws Exception {
    for (Desk desk : List.of(dev, ops)) {
      desk.shell.type("(kubectl get clusters --watch > watched 2>&1; touch ended) &");
      desk.browser.await(() -> assertThat(desk.home.resolve("watched")).content().contains("demo"));
    }
    // Both watches outlast a renewal, at which Keycloak replaces the refresh token.
    await()
        .during(Duration.ofSeconds(65))
        .atMost(Duration.ofSeconds(75))
        .until(() -> !hasWatchEnded(dev) && !hasWatchEnded(ops));

    Instant changed = Instant.now();
    keycloak.disable("dev");
    keycloak.removeFromGroup("ops");

    await().atMost(PROMISE).until(() -> hasWatchEnded(dev) && hasWatchEnded(ops));
    assertThat(dev.shell.type("! kubectl get clusters")).contains("run clusterctl login");
    assertThat(dev.shell.type("! clusterctl get access demo --duration 12h")).contains("session");
    assertThat(ops.shell.type("! kubectl get clusters")).contains("Forbidden");
    dev.browser.sees("[role=alert]", "Your session has ended");
    ops.browser.sees("main", "cannot");
    Duration taken = Duration.between(changed, Instant.now());
    System.out.println("All access had ended after " + taken.toSeconds() + " s");
    assertThat(taken).isLessThan(PROMISE);
  }

  private static boolean hasWatchEnded(Desk desk) {
    return Files.exists(desk.home.resolve("ended"));
  }

  /** Takes the settings and the roles from the manual. */
  private Stack startStack(Keycloak issuer) throws IOException {
    String manual = Files.readString(Settings.root().resolve("docs/guide/sign-in.md"));
    Map<String, String> settings = new HashMap<>();
    Pattern.compile("--set (capi\\.oidc\\S+)=(\\S+)")
        .matcher(Page.read("sign-in.md").steps("OpenID Connect").get(1).commands().getFirst())
        .results()
        .forEach(setting -> settings.put(setting.group(1), setting.group(2)));
    settings.replace("capi.oidc.issuer", issuer.issuer());
    settings.put("capi.oidc.ca-file", issuer.caFile().toString());
    settings.put("capi.oidc.client-secret-file", issuer.clientSecretFile().toString());
    String roles = manual.replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");
    settings.put(
        "capi.gateway.roles-file",
        Files.writeString(folder.resolve("roles.yaml"), roles).toString());
    return Stack.start(
        Path.of("target", "stack-login-" + ProcessHandle.current().pid()),
        List.of("aws"),
        Map.of(),
        options -> options.withServiceSettings(settings));
  }

  private Desk newDesk(String name) throws IOException {
    Path home = folder.resolve(name);
    return new Desk(
        home, newShell(home).with("https://capi.example.com", target), new Browser(gateway, home));
  }

  /** The program that clusterctl takes for a browser passes the address on to the test. */
  private static Reader newShell(Path home) throws IOException {
    Path bin = Files.createDirectories(home.resolve("bin"));
    writeScript(
        bin.resolve("clusterctl"),
        "exec '%s/bin/java' -Xmx128m -XX:TieredStopAtLevel=1 -jar '%s' \"$@\""
            .formatted(
                System.getProperty("java.home"),
                Settings.root()
                    .resolve(
                        "clusterctl/target/capi-clusterctl-" + Clusterctl.version() + ".jar")));
    writeScript(bin.resolve("browser"), "echo \"$1\" > \"$HOME/opened\"");
    return Reader.loggedIn(
        List.of("env", "PATH=" + bin + ":" + System.getenv("PATH"), "BROWSER=browser"), home);
  }

  private static void writeScript(Path file, String line) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + line + "\n").toFile().setExecutable(true);
  }

  private String awaitAddress(Path file, FutureTask<String> command) {
    Pattern address = Pattern.compile("(" + Pattern.quote(keycloak.issuer()) + "\\S+)\n");
    return await()
        .atMost(Settings.patience())
        .failFast(() -> assertThat(command.isDone() ? command.get() : "").isEmpty())
        .until(
            () ->
                address
                    .matcher(Files.exists(file) ? Files.readString(file) : "")
                    .results()
                    .findFirst(),
            Optional<MatchResult>::isPresent)
        .orElseThrow()
        .group(1);
  }

  private static FutureTask<String> inBackground(Callable<String> work) {
    FutureTask<String> task = new FutureTask<>(work);
    Thread thread = new Thread(task, "shell");
    thread.setDaemon(true);
    thread.start();
    return task;
  }
}
