package io.clusterapi.local;

import io.clusterapi.clusterctl.command.Clusterctl;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Finds the programs: in a checkout in their modules, in an unpacked package below {@code
 * programs}.
 */
public final class ProgramFiles {
  private ProgramFiles() {}

  /** Whether the folder is an unpacked package, without sources. */
  public static boolean isPackage(Path project) {
    return Files.isDirectory(project.resolve("programs"));
  }

  /** The jar of clusterctl. */
  public static Path clusterctl(Path project) {
    return project
        .resolve(isPackage(project) ? "clusterctl" : "clusterctl/target")
        .resolve("capi-clusterctl-" + Clusterctl.version() + ".jar");
  }

  /** The jar to run. */
  public static Path jar(Path project, Component component) {
    boolean simulator = component == Component.SIMULATOR;
    String name = simulator ? "capi-simulator.jar" : "quarkus-run.jar";
    if (isPackage(project)) {
      return project.resolve("programs").resolve(component.id()).resolve(name);
    }
    return simulator
        ? project.resolve("simulator/target").resolve(name)
        : project
            .resolve("services")
            .resolve(component.id())
            .resolve("target/quarkus-app")
            .resolve(name);
  }
}
