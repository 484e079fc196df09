package io.clusterapi.local.command;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.local.ProgramFiles;
import io.clusterapi.local.image.ImageBuild;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "images",
    description = "Builds a container image for each program, without a container engine.",
    mixinStandardHelpOptions = true)
final class ImagesCommand implements Callable<Integer> {
  @ParentCommand private Capi capi;

  @Option(
      names = "--base",
      paramLabel = "IMAGE",
      defaultValue = "eclipse-temurin:25-jre",
      description =
          "Base image with Java 25 or newer (default: ${DEFAULT-VALUE}). You can also pass files from docker save, one per architecture, or this-machine to use the local Java and system libraries.",
      arity = "1..*")
  private List<String> bases;

  @Option(
      names = "--platform",
      paramLabel = "amd64|arm64",
      split = ",",
      description =
          "CPU architectures to build, if the base image comes from a registry. Default: this machine's architecture.")
  private List<String> platforms = List.of(ImageBuild.ownArchitecture());

  @Option(
      names = "--push",
      paramLabel = "REGISTRY",
      description = "Pushes the images instead of writing files for docker load.")
  private String registry;

  @Option(
      names = "--only",
      paramLabel = "NAME",
      split = ",",
      description =
          "Images to build: service names or clusterctl."
              + " The names kafka and postgres build images that replace the official ones in tests."
              + " Default: all services and clusterctl.")
  private List<String> names;

  @Option(
      names = "--no-class-data",
      description =
          "Skips the trial run that creates class-data archives."
              + " The images build faster, but start more slowly.")
  private boolean noClassData;

  // In a checkout, the starting script has built programs and bill of materials before.
  @Override
  public Integer call() {
    ImageBuild.Request request =
        new ImageBuild.Request(
            names == null ? ImageBuild.programs() : names,
            bases,
            platforms,
            registry,
            !noClassData);
    if (request.classData() && !ProgramFiles.isPackage(capi.project())) {
      PackageCommand.pack(capi);
    }
    new ImageBuild(
            capi.project(),
            capi.project().resolve("target/images"),
            Clusterctl.version(),
            capi.terminal()::line)
        .run(request);
    return 0;
  }
}
