package io.clusterapi.local.server;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.ServiceNetwork;
import io.clusterapi.local.install.EnvironmentFile;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.InstallPlan;
import io.clusterapi.local.install.InstallPlanner;
import io.clusterapi.local.install.InstallStep;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.Release;
import io.clusterapi.local.install.ServiceUser;
import io.clusterapi.local.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Passes an installation's settings and keys to a further server. */
public record ServerJoin(Installation installation, List<InstallStep> steps, Consumer<String> out) {
  /** Writes a join file from the applied settings, and returns its key. */
  public String invite(Path file) {
    Membership membership = new Membership(installation, out);
    membership.requireEnabled();
    membership.report();
    InstallLayout layout = installation.layout();
    Path root = layout.configuration();
    EnvironmentFile environment = EnvironmentFile.read(layout.appliedEnvironment());
    Map<String, String> texts = new TreeMap<>();
    new ServerFiles(installation)
        .listNamedInConfiguration()
        .forEach(path -> {
          try {
            texts.put(root.relativize(path).toString(), Files.readString(path));
          } catch (IOException _) {
            out.accept(
                "warning: %s is not readable as UTF-8 text. Copy it to the new server yourself."
                    .formatted(path));
          }
        });
    texts.put(
        root.relativize(layout.settings()).toString(),
        installation.appliedSettings().without(ServiceNetwork.ADDRESS).text());
    texts.put(root.relativize(layout.environment()).toString(), environment.render());
    return new JoinFile(
            installation.currentRelease().orElseThrow().version(),
            texts,
            new SharedKeys(layout.state().root()).read(),
            ServiceUser.id(installation.host()).orElse(null))
        .write(file);
  }

  /** Unpacks a join file and checks the result. If a check fails, it removes what it unpacked. */
  public InstallPlan prepare(Release release, Path file, String key, String address) {
    JoinFile content = JoinFile.read(file, key);
    InstallLayout layout = installation.layout();
    new SharedKeys(layout.state().root())
        .findDifferent(content.keys())
        .ifPresent(different -> {
          throw new Failure(
              "This server's keys differ from those in the join file: %s.".formatted(different),
              "If this server's data is no longer needed, delete it: sudo capi uninstall --purge");
        });
    Map<Path, String> texts = new TreeMap<>();
    content
        .configuration()
        .forEach((name, text) -> texts.put(layout.configuration().resolve(name), text));
    texts.forEach(this::requireAbsentOrEqual);
    UnpackedFiles files = new UnpackedFiles(installation);
    try {
      files.stage(content.keys());
      files.create(layout.stagedUserId(), Objects.requireNonNullElse(content.userId(), ""));
      texts.forEach(files::create);
      return new InstallPlanner(installation, steps, out)
          .plan(release, Map.of(ServiceNetwork.ADDRESS, address), Optional.empty());
    } catch (RuntimeException e) {
      files.undo();
      throw e;
    }
  }

  private void requireAbsentOrEqual(Path path, String text) {
    SettingsFile own = SettingsFile.read(path);
    SettingsFile wanted = new SettingsFile(path, text);
    boolean equal =
        path.equals(installation.layout().settings())
            ? own.without(ServiceNetwork.ADDRESS).values().equals(wanted.values())
            : own.equals(wanted);
    if (Files.exists(path) && !equal) {
      throw new Failure(
          path + " exists, and differs from the copy in the join file.",
          "Move the existing file elsewhere. Nothing was changed.");
    }
  }
}
