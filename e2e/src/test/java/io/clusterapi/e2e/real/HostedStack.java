package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import io.clusterapi.model.LeftVersions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A stack behind a real API server, with the roles and APIServices of an installation. */
final class HostedStack implements AutoCloseable {
  private static final Path COMPONENTS = Settings.root().resolve("deploy/kubernetes/components");

  private final Path folder;
  private final RealApiServer host;
  private LocalStack stack;

  HostedStack(Path folder) throws Exception {
    this.folder = folder;
    this.host = new RealApiServer(Files.createDirectories(folder.resolve("host")));
  }

  RealApiServer host() {
    return host;
  }

  LocalStack stack() {
    return stack;
  }

  /**
   * Starts the host, and the stack with the bridge. It has provider-aws unless that is displaced.
   */
  void start(LeftVersions left) throws Exception {
    host.start();
    host.ok("create", "namespace", "capi-system");
    host.ok(
        "apply",
        "--filename=" + COMPONENTS.resolve("host-api/gateway-rights.yaml"),
        "--filename=" + COMPONENTS.resolve("host-api/user-roles.yaml"),
        "--filename=" + COMPONENTS.resolve("bridge/bridge-rights.yaml"));
    host.ok("create", "serviceaccount", "gateway", "-n", "capi-system");
    host.ok("create", "serviceaccount", "bridge", "-n", "capi-system");
    startStack(left);
  }

  /**
   * Starts the stack with the accounts and roles that clusterctl has installed in the running host.
   * It takes the place of the Pods, which no node runs.
   */
  void takeOverInstallation(LeftVersions left) throws Exception {
    host.ok("delete", "service/gateway", "-n", "capi-system");
    String names =
        host.ok(
            "get",
            "apiservices",
            "-o",
            "jsonpath={.items[?(@.spec.service.name=='gateway')].metadata.name}");
    host.ok(("delete apiservices " + names).split(" "));
    startStack(left);
  }

  private void startStack(LeftVersions left) throws Exception {
    Options usual = Options.onFreePorts(Settings.root(), folder.resolve("stack"));
    Set<Component> components = new TreeSet<>(usual.components());
    components.add(Component.BRIDGE);
    if (left.contains("infrastructure.cluster.x-k8s.io/v1beta2")) {
      components.remove(Component.provider("aws"));
    }
    Map<String, String> settings = new HashMap<>(Settings.services());
    settings.put(LeftVersions.KEY, left.toString());
    settings.put("capi.workload.dns-servers", usual.simulatedDns());
    settings.put("capi.host.enabled", "true");
    settings.put("capi.host.url", host.url());
    settings.put("capi.host.ca-file", host.authorityFile().toString());
    // Each of the two has its own account.
    settings.put("capi.host.token-file", folder + "/${quarkus.application.name}.token");
    writeToken(Component.GATEWAY, "gateway");
    writeToken(Component.BRIDGE, "bridge");
    stack = LocalStack.start(usual.withComponents(components).withServiceSettings(settings));
    registerGateway(left);
    host.startControllers();
  }

  private void writeToken(Component service, String account) throws Exception {
    Files.writeString(
        folder.resolve(service.id() + ".token"),
        host.ok("create", "token", account, "-n", "capi-system"));
  }

  /**
   * Without nodes, the Service is a name for this machine. The stack's certificate lacks its name.
   */
  private void registerGateway(LeftVersions left) throws Exception {
    host.ok(
        "create",
        "service",
        "externalname",
        "gateway",
        "-n",
        "capi-system",
        "--external-name=localhost");
    String services =
        Stream.of(Files.readString(COMPONENTS.resolve("host-api/api-services.yaml")).split("---\n"))
            .filter(service -> left.apiVersions().stream().noneMatch(gone -> isFor(service, gone)))
            .collect(Collectors.joining("---\n"))
            .replace("port: 443", "port: " + stack.port(Component.GATEWAY))
            .replace("\nspec:\n", "\nspec:\n  insecureSkipTLSVerify: true\n");
    host.ok("apply", host.file(services));
    host.ok(
        "wait",
        "--for=condition=Available",
        "--timeout=" + Settings.patience().toSeconds() + "s",
        host.file(services));
    await()
        .atMost(Settings.patience())
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() ->
            assertThat(host.ok("api-resources")).contains("kubeadmconfigs", "clusterresourcesets"));
  }

  private static boolean isFor(String apiService, String apiVersion) {
    return apiService.contains(apiVersion.replaceFirst("(.*)/(.*)", "$2.$1"));
  }

  @Override
  public void close() {
    try {
      if (stack != null) {
        stack.close();
      }
    } finally {
      host.close();
    }
  }
}
