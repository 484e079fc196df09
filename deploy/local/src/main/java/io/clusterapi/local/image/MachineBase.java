package io.clusterapi.local.image;

import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import io.clusterapi.clusterctl.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A base image that needs no registry: the Java runtime that runs this program, and the libraries
 * that it needs from this machine's packages.
 */
final class MachineBase {
  private static final String JAVA = "opt/java";

  /** Sources, and the parts of a JDK for compilers, screens and sound. */
  private static final Pattern UNUSED =
      Pattern.compile(
          "src\\.zip|ct\\.sym|classes_nocoops.*|lib.*(awt|font|splash|lcms|jpeg|sound|atk).*\\.so");

  private MachineBase() {}

  static BaseImage write(Path folder, Registry jib) throws IOException, InterruptedException {
    if (!System.getProperty("os.name").equals("Linux")) {
      throw new Failure(
          "This machine's Java runtime is for %s, but an image needs a Java runtime for Linux."
              .formatted(System.getProperty("os.name")),
          "Run ./capi images with --base set to a Linux image that contains Java.");
    }
    Path home = Path.of(System.getProperty("java.home")).toRealPath();
    Predicate<Path> used = file -> !UNUSED.matcher(file.getFileName().toString()).matches();
    List<Path> programs =
        new ArrayList<>(
            MachineFiles.list(
                home.resolve("lib"), used.and(file -> file.toString().endsWith(".so"))));
    programs.add(home.resolve("bin/java"));
    MachineFiles files =
        new MachineFiles()
            .addFile(home.resolve("bin/java"), "/" + JAVA + "/bin/java")
            .addFolder(home.resolve("conf"), "/" + JAVA + "/conf", used)
            .addFolder(home.resolve("lib"), "/" + JAVA + "/lib", used)
            .addLibraries(programs, library -> !library.startsWith(home))
            // For name lookups, and for the native libraries inside jars.
            .addBeside(
                "libc.so.6",
                "libdl.so.2",
                "libgcc_s.so.1",
                "libm.so.6",
                "libnss_dns.so.2",
                "libnss_files.so.2",
                "libpthread.so.0",
                "libresolv.so.2",
                "librt.so.1",
                "libstdc++.so.6");
    Path file = folder.resolve("base-" + MachineFiles.architecture() + ".tar");
    jib.run(
        startEmpty()
            .addFileEntriesLayer(
                files
                    .toLayer("java")
                    .addEntry(
                        folder,
                        AbsoluteUnixPath.get("/tmp"),
                        FilePermissions.fromOctalString("777"))
                    .build()),
        Containerizer.to(TarImage.at(file).named(ImageReference.of(null, "base", null))));
    return new BaseImage(file, MachineFiles.architecture(), JAVA);
  }

  /** An image without files, for this machine's processor. */
  static JibContainerBuilder startEmpty() {
    return Jib.fromScratch()
        .setPlatforms(Set.of(new Platform(MachineFiles.architecture(), "linux")))
        .addEnvironmentVariable("PATH", "/bin");
  }
}
