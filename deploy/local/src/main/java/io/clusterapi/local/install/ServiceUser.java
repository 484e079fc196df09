package io.clusterapi.local.install;

import java.util.List;

/** The system user as whom all processes run. */
final class ServiceUser {
  private ServiceUser() {}

  static boolean exists(Host host) {
    return host.run("getent", "passwd", InstallLayout.USER).succeeded();
  }

  /** The command that creates the user and its group. */
  static List<String> creation(Installation installation) {
    return List.of(
        "useradd",
        "--system",
        hasGroup(installation.host()) ? "--gid=" + InstallLayout.USER : "--user-group",
        "--no-create-home",
        "--home-dir=" + installation.layout().state().root(),
        "--shell=/usr/sbin/nologin",
        InstallLayout.USER);
  }

  static void ensure(Installation installation) {
    Host host = installation.host();
    if (!exists(host)) {
      host.require(creation(installation));
    } else if (!hasGroup(host)) {
      host.require("groupadd", "--system", InstallLayout.USER);
      host.require("usermod", "--append", "--groups", InstallLayout.USER, InstallLayout.USER);
    }
  }

  /** Whether a person may log in with an existing account of that name. */
  static boolean canLogIn(Host host) {
    Host.Result entry = host.run("getent", "passwd", InstallLayout.USER);
    return entry.succeeded() && !entry.output().strip().matches(".*/(nologin|false)");
  }

  private static boolean hasGroup(Host host) {
    return host.run("getent", "group", InstallLayout.USER).succeeded();
  }
}
