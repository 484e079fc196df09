package io.clusterapi.clusterctl.command.access;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.access.FleetCertificates;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.safety.CertificateEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code get certificates}. */
@Command(
    name = "certificates",
    description = "Lists the clusters' certificates, the earliest end first.")
final class GetCertificates implements Runnable {
  private final Terminal terminal;

  @Mixin private Management management;

  @Option(
      names = {"-A", "--all-namespaces"},
      description = "Lists those of all namespaces.")
  private boolean everywhere;

  @Option(
      names = "--within",
      paramLabel = "DAYS",
      description = "Lists only those that end within so many days, and fails if there is one.")
  private Integer days;

  GetCertificates(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    ApiClient api = management.connect(terminal);
    String namespace = everywhere ? "" : management.namespace(api);
    Instant now = terminal.clock().instant();
    List<CertificateEnd> entries =
        FleetCertificates.of(
                api.list(
                        Kinds.of(KubeadmControlPlane.class).apiVersion(),
                        "KubeadmControlPlane",
                        namespace)
                    .items(),
                api.list(
                        Kinds.of(Machine.class).apiVersion(),
                        "Machine",
                        namespace,
                        "cluster.x-k8s.io/control-plane")
                    .items())
            .stream()
            .filter(entry -> days == null || entry.end().isBefore(now.plus(Duration.ofDays(days))))
            .toList();
    if (entries.isEmpty()) {
      terminal
          .err()
          .println(
              days == null
                  ? "No cluster has certificates yet."
                  : "No certificate ends within " + days + " days.");
      return;
    }
    FleetCertificates.table(entries, now).forEach(terminal.out()::println);
    if (days != null) {
      throw new Failure(
          "These certificates end within " + days + " days.",
          "Renew a Machine's with clusterctl rollout restart, and an authority with clusterctl rotate cluster.");
    }
  }
}
