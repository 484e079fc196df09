package io.clusterapi.local.server;

import io.clusterapi.archive.InstallationFiles;
import io.clusterapi.local.Options;
import io.clusterapi.local.install.EnvironmentFile;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.settings.SettingCatalog;
import io.clusterapi.local.settings.SettingType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the files that another server needs to join or to replace this one. */
public record ServerFiles(Installation installation) {
  /** The setting that tells controlplane-svc what to add to its backups. */
  public Map<String, String> backupSetting() {
    return Map.of(
        "capi.installation.files",
        listForBackup().stream().map(Path::toString).collect(Collectors.joining(",")));
  }

  /** Reads the same files as root. */
  public InstallationFiles readForBackup(Consumer<String> warnings) {
    // This rejects a link that a compromised service has planted.
    new SharedKeys(installation.layout().state().root()).read();
    return InstallationFiles.read(listForBackup(), warnings);
  }

  private List<Path> listForBackup() {
    InstallLayout layout = installation.layout();
    return Stream.of(
            Stream.of(layout.appliedSettings(), layout.appliedEnvironment()),
            SharedKeys.FILES.stream().map(layout.state().root()::resolve),
            listNamedInConfiguration().stream(),
            findNamedAnywhere())
        .flatMap(Function.identity())
        .distinct()
        .toList();
  }

  /** The files in {@code /etc/capi} that the applied settings or variables name. */
  List<Path> listNamedInConfiguration() {
    Path root = installation.layout().configuration();
    Options options = installation.options();
    // Also the paths within a value, such as the sslrootcert of a URL.
    Pattern mention = Pattern.compile(Pattern.quote(root + "/") + "[^&,\"\\p{Cntrl}]+");
    return Stream.of(options.serviceSettings(), options.launcher().values(), variables())
        .flatMap(values -> values.values().stream())
        .flatMap(value -> mention.matcher(value).results())
        .map(found -> Path.of(found.group()).normalize())
        .filter(path -> path.startsWith(root) && Files.isRegularFile(path))
        .toList();
  }

  /** A comma or a dollar sign would not survive in the value of a setting. */
  private Stream<Path> findNamedAnywhere() {
    return Stream.concat(
            installation.appliedSettings().values().entrySet().stream()
                .filter(each -> SettingCatalog.is(each.getKey(), SettingType.Kind.FILE)),
            variables().entrySet().stream().filter(each -> each.getKey().endsWith("_FILE")))
        .map(each -> each.getValue().strip())
        .filter(value -> value.matches("/[^,$\\p{Cntrl}]+"))
        .map(value -> Path.of(value).normalize())
        .filter(Files::isRegularFile);
  }

  private Map<String, String> variables() {
    return EnvironmentFile.read(installation.layout().appliedEnvironment()).variables();
  }
}
