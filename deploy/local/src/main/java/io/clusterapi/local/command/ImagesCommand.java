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
    description = "Makes a container image of each program, without a container engine.",
    mixinStandardHelpOptions = true)
final class ImagesCommand implements Callable<Integer> {
  @ParentCommand private Capi capi;

  @Option(
      names = "--base",
      paramLabel = "IMAGE",
      defaultValue = "eclipse-temurin:25-jre",
      description =
          "What the programs are put on: an image with Java 17 or newer (default: ${DEFAULT-VALUE}), files written by docker save, one for each processor, or this-machine for the Java and the libraries of this machine.",
      arity = "1..*")
  private List<String> bases;

  @Option(
      names = "--platform",
      paramLabel = "amd64|arm64",
      split = ",",
      description = "Processors, for a base of a registry. Default: that of this machine.")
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
          "Services, clusterctl, or stand-ins for the images of the servers: kafka, postgres. Default: all services and clusterctl.")
  private List<String> names;

  @Option(
      names = "--no-class-data",
      description = "Runs no program first. The images are made sooner, and start slower.")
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
