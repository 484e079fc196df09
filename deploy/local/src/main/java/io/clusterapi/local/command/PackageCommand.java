package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.local.Training;
import io.clusterapi.local.distribution.Distribution;
import io.clusterapi.local.distribution.Platform;
import io.clusterapi.local.distribution.ReleaseDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "package",
    description =
        "Builds release archives and Debian packages, which run without the source code or Maven.",
    mixinStandardHelpOptions = true)
final class PackageCommand implements Callable<Integer> {
  @ParentCommand private Capi capi;

  @Option(
      names = "--platform",
      split = ",",
      paramLabel = "NAME",
      defaultValue = "linux-amd64",
      description =
          "The platforms of the packages in target/dist: linux-amd64, linux-arm64, darwin-amd64, darwin-arm64 or all (default: ${DEFAULT-VALUE}).")
  private List<String> platforms;

  @Option(
      names = "--without-helm",
      description = "Omits Helm from the packages in target/dist. They then cannot install charts.")
  private boolean withoutHelm;

  // The starting script has built programs and bill of materials before it comes here.
  @Override
  public Integer call() {
    Set<Platform> chosen = Platform.parse(platforms);
    capi.terminal().line("Packed: " + NextSteps.shown(capi.project(), pack(capi)));
    Path directory = capi.project().resolve("target/dist");
    ReleaseDirectory release =
        new ReleaseDirectory(
            new Distribution(capi.project(), Clusterctl.version()), billOfMaterials(capi));
    try {
      for (Path file : release.write(directory, chosen, !withoutHelm)) {
        capi.terminal().line("Written: " + NextSteps.shown(capi.project(), file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + directory, e);
    }
    if (!Training.findStale(capi.project()).isEmpty()) {
      capi.terminal()
          .line(
              "This build invalidated the Java class-data archives, which speed up startup."
                  + " To recreate them: ./capi build");
    }
    return 0;
  }

  /** Packs the built programs into the package. */
  static Path pack(Capi capi) {
    return new Distribution(capi.project(), Clusterctl.version())
        .write(capi.project().resolve("target"), billOfMaterials(capi));
  }

  private static Path billOfMaterials(Capi capi) {
    Path billOfMaterials = capi.project().resolve("target/bom.json");
    if (!Files.exists(billOfMaterials)) {
      throw new Failure(
          "The software bill of materials %s, which a package must include, does not exist."
              .formatted(billOfMaterials),
          "Run ./capi package in a source checkout; a package cannot be repackaged.");
    }
    return billOfMaterials;
  }
}
