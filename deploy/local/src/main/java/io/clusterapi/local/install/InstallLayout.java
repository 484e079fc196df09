package io.clusterapi.local.install;

import io.clusterapi.local.StateFolder;
import java.nio.file.Path;

/**
 * The paths of an installation.
 *
 * @param root the file system's root, or a directory in tests
 */
public record InstallLayout(Path root) {
  /** The user and group of all processes. */
  public static final String USER = "capi";

  /** Belongs to root. The service user can read it. */
  public Path configuration() {
    return root.resolve("etc/capi");
  }

  /** The settings that the operator edits. */
  public Path settings() {
    return configuration().resolve("capi.properties");
  }

  /** The services' environment variables, which the operator edits. */
  public Path environment() {
    return configuration().resolve("environment");
  }

  /** The checked copies that the processes read, so an unfinished edit cannot break a restart. */
  public Path applied() {
    return configuration().resolve("applied");
  }

  public Path appliedSettings() {
    return applied().resolve("capi.properties");
  }

  public Path appliedEnvironment() {
    return applied().resolve("environment");
  }

  /**
   * The keys that a join or a restore brings. Root writes nothing into the state directory, so the
   * service user takes them from here.
   */
  public Path staging() {
    return configuration().resolve("joining");
  }

  /** Exists until {@code capi install --restore} has finished. */
  public Path restoring() {
    return applied().resolve("restoring");
  }

  /** The ID that the service user has on the other servers, during a join. */
  public Path stagedUserId() {
    return staging().resolve("user-id");
  }

  public Path backupPassphrase() {
    return configuration().resolve("backup.passphrase");
  }

  /** Belongs to the service user. */
  public StateFolder state() {
    return new StateFolder(root.resolve("var/lib/capi"));
  }

  /** The default destination of scheduled backups. */
  public Path backups() {
    return root.resolve("var/backups/capi");
  }

  public Path releases() {
    return root.resolve("opt/capi/releases");
  }

  /** The link to the release that the units run. */
  public Path current() {
    return root.resolve("opt/capi/current");
  }

  /** The files of the .deb. */
  public Path systemPackage() {
    return root.resolve("usr/lib/capi");
  }

  public Path units() {
    return root.resolve("etc/systemd/system");
  }

  /** For units that a reboot removes. It exists only if systemd runs. */
  Path temporaryUnits() {
    return root.resolve("run/systemd/system");
  }
}
