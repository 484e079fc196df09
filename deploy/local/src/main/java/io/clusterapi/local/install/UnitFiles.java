package io.clusterapi.local.install;

import io.clusterapi.embedded.JavaCommand;
import io.clusterapi.local.Component;
import io.clusterapi.local.Options;
import io.clusterapi.local.ProcessDescriptions;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.settings.SettingCatalog;
import io.clusterapi.local.settings.SettingType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Renders the systemd units. They hold no setting and no secret, since every user can read them.
 */
record UnitFiles(InstallLayout layout, Options options, Path javaHome) {
  private static final String HEADER =
      "# Written by capi install, which overwrites changes. Use: systemctl edit UNIT\n";

  // The JIT compiler rules out MemoryDenyWriteExecute. The JVM reads /proc/meminfo, which rules out
  // ProcSubset.
  private static final String SANDBOX =
      """
      UMask=0077
      NoNewPrivileges=yes
      ProtectSystem=strict
      ProtectHome=yes
      PrivateTmp=yes
      PrivateDevices=yes
      ProtectClock=yes
      ProtectControlGroups=yes
      ProtectHostname=yes
      ProtectKernelLogs=yes
      ProtectKernelModules=yes
      ProtectKernelTunables=yes
      ProtectProc=invisible
      LockPersonality=yes
      RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK
      RestrictNamespaces=yes
      RestrictRealtime=yes
      RestrictSUIDSGID=yes
      SystemCallArchitectures=native
      SystemCallFilter=@system-service
      SystemCallErrorNumber=EPERM
      LimitCORE=0
      """;

  /** The texts by file name. */
  Map<String, String> render() {
    Map<String, String> units = new TreeMap<>();
    options
        .components()
        .forEach(component -> units.put(Systemd.unit(component), service(component)));
    units.put(
        Systemd.TARGET,
        HEADER
            + """
            [Unit]
            Description=Cluster API on Kafka
            Wants=%s

            [Install]
            WantedBy=multi-user.target
            """
                .formatted(String.join(" ", units.keySet())));
    return units;
  }

  /** A unit that starts a Java in the services' sandbox. One before 25 rejects the option. */
  static String renderJavaCheck(String user, Path javaHome) {
    return """
    [Unit]
    Description=Check of Java
    CollectMode=inactive-or-failed

    [Service]
    Type=oneshot
    TimeoutStartSec=120
    User=%s
    CapabilityBoundingSet=
    ExecStart=%s %s -version
    """
            .formatted(
                user, quote(javaHome.resolve("bin/java").toString()), JavaCommand.COMPACT_HEADERS)
        + SANDBOX;
  }

  private String service(Component component) {
    List<String> lines = new ArrayList<>();
    lines.add("[Unit]");
    lines.add("Description=Cluster API on Kafka: " + component.id());
    lines.add("PartOf=" + Systemd.TARGET);
    // Units stop in reverse order, so "systemctl stop" of the target waits for every process.
    lines.add("After=" + Systemd.TARGET);
    lines.add("Wants=network-online.target");
    lines.add("After=network-online.target remote-fs.target");
    options.components().stream()
        .filter(other -> stopsBefore(component, other))
        .forEach(other -> lines.add("After=" + Systemd.unit(other)));
    lines.add("RequiresMountsFor=" + layout.state().root() + " " + layout.releases());
    lines.add("StartLimitIntervalSec=0");
    lines.add("\n[Service]");
    lines.add("User=" + InstallLayout.USER);
    lines.add("Group=" + InstallLayout.USER);
    lines.add("WorkingDirectory=" + layout.state().root());
    lines.add("Environment=" + quote("JAVA_HOME=" + javaHome));
    if (component.role() == Component.Role.SERVICE) {
      lines.add("EnvironmentFile=" + layout.appliedEnvironment());
    }
    lines.add("ExecStart=%s run %s".formatted(layout.current().resolve("capi"), component.id()));
    lines.add("SyslogIdentifier=capi-" + component.id());
    lines.add("Restart=always");
    lines.add("RestartSec=3");
    lines.add("RestartPreventExitStatus=" + Systemd.NO_RESTART);
    lines.add("KillMode=mixed");
    lines.add("KillSignal=SIG" + ProcessDescriptions.stopSignal(component));
    lines.add("TimeoutStopSec=" + StackRecords.patience(component).toSeconds());
    lines.add("SuccessExitStatus=143");
    // A killed Helm or PostgreSQL backend is its parent's concern.
    lines.add("OOMPolicy=continue");
    lines.add("LimitNOFILE=65536");
    lines.add("ReadWritePaths=" + layout.state().root());
    // With the hyphen, a lost mount fails the backups and not the service.
    writableDirectories(options)
        .forEach((key, path) -> {
          if (writes(component, key)) {
            lines.add("ReadWritePaths=" + quote("-" + path));
          }
        });
    String capabilities = options.ports().get(component) < 1024 ? "CAP_NET_BIND_SERVICE" : "";
    lines.add("CapabilityBoundingSet=" + capabilities);
    lines.add("AmbientCapabilities=" + capabilities);
    return HEADER + String.join("\n", lines) + "\n" + SANDBOX;
  }

  /** The directories outside the state directory that settings name, by key. */
  static Map<String, Path> writableDirectories(Options options) {
    Map<String, String> settings = new TreeMap<>(options.serviceSettings());
    settings.putAll(options.simulatorSettings());
    Map<String, Path> directories = new TreeMap<>();
    settings.forEach((key, value) -> {
      if (SettingCatalog.is(key, SettingType.Kind.DIRECTORY) && !value.isBlank()) {
        directories.put(key, Path.of(value).normalize());
      }
    });
    directories.values().removeIf(path -> path.startsWith(options.state().root()));
    return directories;
  }

  private static boolean writes(Component component, String key) {
    return component
        == (key.startsWith("capi.simulator.") ? Component.SIMULATOR : Component.CONTROL_PLANE);
  }

  private static boolean stopsBefore(Component component, Component other) {
    return component == Component.GATEWAY
        ? other != component
        : component.role() == Component.Role.SERVICE && other.role() != Component.Role.SERVICE;
  }

  private static String quote(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%") + '"';
  }
}
