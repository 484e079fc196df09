package io.clusterapi.local.install;

import io.clusterapi.local.BrokerAccess;
import io.clusterapi.local.Component;
import io.clusterapi.local.GatewayAccess;
import io.clusterapi.local.access.AccessSettings;
import io.clusterapi.local.access.CertificateFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks the external URL with its certificate, and that no setting opens a listener. */
public final class AccessSetup implements InstallStep {
  @Override
  public void check(InstallPlan plan, Preflight preflight) {
    AccessSettings access = plan.options().access();
    if (!access.secure()) {
      preflight.problem(
          ("%s is turned off, but an installation always requires credentials."
                  + " Remove the setting, and create a Kafka user for each of your Kafka clients with: capi"
                  + " topic-user create")
              .formatted(AccessSettings.SECURE));
    }
    for (String key :
        List.of("capi.monitoring.token-file", CertificateFiles.CERTIFICATE, CertificateFiles.KEY)) {
      if (plan.settings().values().containsKey(key) && plan.setting(key).isEmpty()) {
        preflight.problem(key + " is empty. Specify a file, or remove the line.");
      }
    }
    if (plan.setting("capi.http.host").isPresent()) {
      preflight.warning(
          ("capi.http.host sets the listen address of every service."
                  + " To expose only the gateway, remove that setting and set %s instead.")
              .formatted(AccessSettings.URL));
    }
    if (access.kafkaAddress().isPresent()) {
      if (new BrokerAccess(plan.options()).isEmbedded()) {
        preflight.requirePort(
            access.kafkaAddress().get().getPort(), "kafka", AccessSettings.KAFKA_ADDRESS);
      } else {
        preflight.problem(
            "%s applies only to the embedded Kafka broker, but you use your own Kafka. Remove the setting."
                .formatted(AccessSettings.KAFKA_ADDRESS));
      }
    }
    GatewayAccess gateway = new GatewayAccess(plan.options());
    gateway
        .restorePort()
        .ifPresent(port ->
            preflight.requirePort(port, Component.CONTROL_PLANE.id(), GatewayAccess.RESTORE_PORT));
    List<Path> files =
        Stream.of(CertificateFiles.CERTIFICATE, CertificateFiles.KEY)
            .flatMap(key -> plan.setting(key).stream())
            .map(Path::of)
            .toList();
    if (files.size() == 1) {
      preflight.problem(
          "%s and %s must be set together. Set both or neither."
              .formatted(CertificateFiles.CERTIFICATE, CertificateFiles.KEY));
    } else if (Stream.concat(files.stream(), access.caFile().stream()).allMatch(Files::exists)) {
      // SettingChecks reports a missing file, unless a takeover brings it.
      gateway.checkCertificate(Instant.now());
    }
  }

  @Override
  public List<String> nextSteps(InstallPlan plan) {
    AccessSettings access = plan.options().access();
    List<String> lines = new ArrayList<>();
    lines.add(
        "Other hosts     "
            + access
                .externalUrl()
                .map(url -> url + "   sudo capi kubeconfig --external")
                .orElse("sudo capi install --url https://HOST"));
    if (access.isBehindProxy()) {
      lines.add(
          "                Configure your proxy to forward to port %d over HTTPS."
              .formatted(plan.options().ports().get(Component.GATEWAY)));
    }
    if (new BrokerAccess(plan.options()).isEmbedded()) {
      lines.add("Topics          sudo capi topic-user create NAME --role reader");
    }
    return lines;
  }
}
