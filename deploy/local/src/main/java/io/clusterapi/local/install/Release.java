package io.clusterapi.local.install;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.local.settings.SettingsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A package's programs. Units run a copy, so that a new package changes no running program.
 *
 * @param source the unpacked package
 * @param name {@code VERSION-BUILD}, where the build is the package's {@code BUILD_ID}
 */
public record Release(Path source, String name) {
  /** Users keep their own files in a package's directory, and the copy is readable for all. */
  private static final List<String> CONTENT =
      List.of("capi", "bin", "programs", "clusterctl", "docs", "licences", "LICENSE", "BUILD_ID");

  /** Identifies a package of this version, or a copy of any version. */
  public static Release of(Path directory, InstallLayout layout) {
    Path source = SystemFiles.resolve(directory);
    return new Release(
        source,
        SystemFiles.resolve(layout.releases()).equals(source.getParent())
            ? source.getFileName().toString()
            : Clusterctl.version() + "-" + buildId(source));
  }

  /** The name without the build. */
  public String version() {
    return name.replaceFirst("-[^-]*$", "");
  }

  /** The directory of the copy. */
  public Path directory(InstallLayout layout) {
    return layout.releases().resolve(name);
  }

  /** Creates the copy unless it exists. It appears complete or not at all. */
  public void stage(InstallLayout layout, Host host) {
    if (Files.isDirectory(directory(layout))) {
      return;
    }
    SystemFiles files = new SystemFiles(host);
    Path draft = layout.releases().resolve(".draft");
    files.delete(draft);
    files.directory(draft, "root", "root", "0755");
    List<String> copy =
        new ArrayList<>(
            List.of(
                "cp",
                "-dR",
                "--preserve=timestamps,links",
                "--reflink=auto",
                "-t",
                draft.toString()));
    CONTENT.stream()
        .map(source::resolve)
        .filter(Files::exists)
        .forEach(path -> copy.add(path.toString()));
    host.require(copy);
    files.delete(draft.resolve("clusterctl/clusterctl.jsa"));
    host.require("chmod", "-R", "u=rwX,go=rX", draft.toString());
    files.sync(draft);
    host.require("mv", "-T", draft.toString(), directory(layout).toString());
  }

  private static String buildId(Path source) {
    Path file = source.resolve("BUILD_ID");
    String id = SettingsFile.read(file).text().strip();
    if (!id.matches("[0-9a-f]+")) {
      throw new Failure(file + " is missing or damaged.", "Unpack the package again.");
    }
    return id;
  }
}
