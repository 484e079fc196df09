package io.clusterapi.local.install;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.Ports;
import io.clusterapi.embedded.StartException;
import io.clusterapi.local.LocalSettings;
import io.clusterapi.local.terminal.ShellWord;
import io.clusterapi.schemas.WrongSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the findings of all checks, so that one run names every problem. */
public final class Preflight {
  /** The units' sandbox hides these. */
  private static final List<String> HIDDEN = List.of("home", "root", "run/user", "tmp", "var/tmp");

  private final Installation installation;
  private final Set<String> problems = new LinkedHashSet<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Map<Integer, String> ports = new HashMap<>();

  public Preflight(Installation installation) {
    this.installation = installation;
  }

  /** Stops the installation. The text names the setting or file, the finding, and the fix. */
  public void problem(String text) {
    problems.add(text);
  }

  public void warning(String text) {
    warnings.add(text);
  }

  public List<String> problems() {
    return List.copyOf(problems);
  }

  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Runs a check that reports by an exception. */
  public void attempt(Runnable check) {
    try {
      check.run();
    } catch (Failure e) {
      problem(e.text().replace('\n', ' '));
    } catch (WrongSetting | LocalSettings.InvalidSetting | StartException e) {
      problem(e.getMessage());
    }
  }

  /** Requires that no other program and no other setting has the port, on any address. */
  public void requirePort(int port, String server, String setting) {
    String other = ports.putIfAbsent(port, setting);
    if (other != null) {
      if (!other.equals(setting)) {
        problem(
            "%s and %s both use port %d. Change one of these settings."
                .formatted(other, setting, port));
      }
      return;
    }
    Optional<ProcessHandle> holder = Ports.holder(port);
    boolean ours =
        installation.exists()
            && holder
                .flatMap(process -> process.info().user())
                .equals(Optional.of(InstallLayout.USER));
    if (!ours && (holder.isPresent() || !Ports.isFree(port))) {
      problem(
          "Port %d, which %s needs, is taken by %s. Stop that program, or change %s."
              .formatted(
                  port,
                  server,
                  holder
                      .map(process ->
                          "process %d (%s)"
                              .formatted(process.pid(), process.info().command().orElse("unknown")))
                      .orElse("another program"),
                  setting));
    }
  }

  /** Requires that the services can read the file. */
  public void requireReadable(String setting, Path file) {
    if (!requireVisible(setting, file)) {
      return;
    }
    Path configuration = installation.layout().configuration();
    if (!Files.exists(file)) {
      problem(
          "%s refers to %s, which does not exist. Create it, or correct the path."
              .formatted(setting, file));
    } else if (!SystemFiles.resolve(file).startsWith(SystemFiles.resolve(configuration))
        && !permits(file, "-r", PosixFilePermission.OTHERS_READ)) {
      problem(
          "%s refers to %s, which the user capi cannot read. Grant read permission, or use a copy in %s."
              .formatted(setting, file, configuration));
    }
  }

  /**
   * Requires that the services can write there. A missing or empty directory is given to them.
   *
   * @param shared whether other servers may use the directory. Then only one of root is given away
   */
  void requireWritable(String setting, Path directory, boolean shared) {
    if (!requireVisible(setting, directory)) {
      return;
    }
    Path parent =
        directory.getParent() == null
            ? directory
            : ServerChecks.existingParent(directory.getParent());
    if (Files.isRegularFile(directory)) {
      problem(
          "%s refers to %s, which is a file. Specify a directory.".formatted(setting, directory));
    } else if (!permits(parent, "-x", PosixFilePermission.OTHERS_EXECUTE)) {
      problem(
          "%s refers to %s, but the user capi cannot enter %s. Grant access, or choose another directory."
              .formatted(setting, directory, parent));
    } else if (shared && Files.isDirectory(directory)) {
      requireWritableAsItIs(setting, directory);
    } else if (!isUnused(directory)
        && !permits(directory, "-w", PosixFilePermission.OTHERS_WRITE)) {
      problem(
          ("%s refers to %s, where the user capi cannot write."
                  + " Choose a new directory, or run: %schown -R capi: %s")
              .formatted(
                  setting,
                  directory,
                  ServiceUser.exists(installation.host())
                      ? ""
                      : String.join(" ", ServiceUser.creation(installation)) + " && ",
                  ShellWord.of(directory)));
    }
  }

  /** A new owner would lock the other servers out. */
  private void requireWritableAsItIs(String setting, Path directory) {
    String owner = installation.files().owner(directory).orElse("");
    if ((owner.equals("0:0") && isUnused(directory))
        || permits(directory, "-w", PosixFilePermission.OTHERS_WRITE)) {
      return;
    }
    problem(
        "%s refers to %s, where the user capi cannot write. %s"
            .formatted(setting, directory, explainOwner(owner.replaceFirst(":.*", ""))));
  }

  private String explainOwner(String id) {
    Host host = installation.host();
    Optional<String> own = ServiceUser.id(host);
    if (id.isEmpty() || id.equals("0") || own.equals(Optional.of(id))) {
      return "Check its mount, and grant capi write access on every server.";
    }
    String mismatch =
        ("The directory belongs to the user ID %s%s."
                + " Do not change its owner, because the other servers may depend on it.")
            .formatted(
                id,
                own.map(other -> ", but on this server the user capi has the ID " + other)
                    .orElse(""));
    Optional<String> holder = ServiceUser.nameOf(host, id);
    if (holder.isPresent()) {
      return ("%s On this server, the directory owner's ID belongs to the user %s."
              + " Give the user capi one ID that is free on all servers, or store the files in S3 instead.")
          .formatted(mismatch, holder.get());
    }
    return "%s To give the user capi the same ID as the directory's owner, run: %s"
        .formatted(
            mismatch,
            own.isPresent()
                ? "usermod --uid %s capi".formatted(id)
                : String.join(" ", ServiceUser.creation(installation, Optional.of(id))));
  }

  static boolean isUnused(Path directory) {
    return SystemFiles.list(directory).stream().allMatch(entry -> entry.endsWith("lost+found"));
  }

  private boolean requireVisible(String setting, Path path) {
    if (!path.isAbsolute()) {
      // The value may be a secret in the wrong place.
      problem(setting + " does not begin with a slash. Set it to an absolute path.");
      return false;
    }
    Optional<Path> hidden =
        HIDDEN.stream()
            .map(installation.layout().root()::resolve)
            .filter(each -> path.startsWith(each) || SystemFiles.resolve(path).startsWith(each))
            .findFirst();
    hidden.ifPresent(parent ->
        problem(
            "%s refers to %s, but the services cannot access %s. Use another location, such as /etc/capi or /srv."
                .formatted(setting, path, parent)));
    return hidden.isEmpty();
  }

  /** Before the service user exists, it may use what all users may, and what has its future ID. */
  private boolean permits(Path path, String test, PosixFilePermission ofOthers) {
    Host host = installation.host();
    if (ServiceUser.exists(host)) {
      return host.run("runuser", "-u", InstallLayout.USER, "--", "test", test, path.toString())
          .succeeded();
    }
    try {
      for (Path form : List.of(path, path.toRealPath())) {
        for (Path parent = form.getParent(); parent != null; parent = parent.getParent()) {
          if (!permitsNewUser(parent, PosixFilePermission.OTHERS_EXECUTE)) {
            return false;
          }
        }
      }
      return permitsNewUser(path, ofOthers);
    } catch (IOException e) {
      throw SystemFiles.failure("read", path, e);
    }
  }

  private boolean permitsNewUser(Path path, PosixFilePermission ofOthers) throws IOException {
    return Files.getPosixFilePermissions(path).contains(ofOthers)
        || ServiceUser.plannedId(installation)
            .filter(id -> installation.files().owner(path).orElse("").startsWith(id + ":"))
            .isPresent();
  }

  /** Throws a failure with all problems, if there is one. */
  public void requirePassed() {
    if (!problems.isEmpty()) {
      throw new Failure(
          "The preflight checks failed:\n- " + String.join("\n- ", problems),
          "Nothing was changed.");
    }
  }
}
