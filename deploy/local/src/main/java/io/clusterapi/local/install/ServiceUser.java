package io.clusterapi.local.install;

import io.clusterapi.local.settings.SettingsFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The system user as whom all processes run. */
public final class ServiceUser {
  private ServiceUser() {}

  static boolean exists(Host host) {
    return host.run("getent", "passwd", InstallLayout.USER).succeeded();
  }

  /** Empty before the user exists. */
  public static Optional<String> id(Host host) {
    return findAccount(host, InstallLayout.USER).map(fields -> fields[2]);
  }

  /** The ID that a join gives a new user: that of the other servers, unless it is taken here. */
  static Optional<String> plannedId(Installation installation) {
    return Optional.of(SettingsFile.read(installation.layout().stagedUserId()).text().strip())
        .filter(id -> id.matches("[1-9]\\d{0,9}"))
        .filter(id -> nameOf(installation.host(), id).isEmpty());
  }

  /** The name of the user with that ID. */
  static Optional<String> nameOf(Host host, String id) {
    return findAccount(host, id).map(fields -> fields[0]);
  }

  private static Optional<String[]> findAccount(Host host, String nameOrId) {
    return Optional.of(host.run("getent", "passwd", nameOrId))
        .filter(Host.Result::succeeded)
        .map(entry -> entry.output().split(":", -1))
        .filter(fields -> fields.length > 2);
  }

  /** The command that creates the user and its group. */
  static List<String> creation(Installation installation) {
    return creation(installation, plannedId(installation));
  }

  static List<String> creation(Installation installation, Optional<String> id) {
    List<String> command = new ArrayList<>(List.of("useradd", "--system"));
    id.ifPresent(number -> command.add("--uid=" + number));
    command.addAll(
        List.of(
            hasGroup(installation.host()) ? "--gid=" + InstallLayout.USER : "--user-group",
            "--no-create-home",
            "--home-dir=" + installation.layout().state().root(),
            "--shell=/usr/sbin/nologin",
            InstallLayout.USER));
    return command;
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
