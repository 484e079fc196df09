package io.clusterapi.local.distribution;

import io.clusterapi.embedded.StartException;
import io.clusterapi.local.Component;
import io.clusterapi.local.ProgramFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The project as users install it: one file with all programs, without sources. Unpacked, its
 * folder works as a checkout does.
 *
 * @param project the checkout, with everything built
 * @param version of the package
 */
public record Distribution(Path project, String version) {
  private static final List<String> DOCUMENTS =
      List.of(
          "README.md",
          "SECURITY.md",
          "LICENSE",
          "examples",
          "docs",
          "schemas/asyncapi.yaml",
          "simulator/README.md",
          "deploy/node-image",
          "deploy/kubernetes/base",
          "deploy/kubernetes/services",
          "deploy/kubernetes/components",
          "deploy/kubernetes/overlays",
          "deploy/kubernetes/gitops",
          "deploy/kubernetes/crds");

  /**
   * Writes {@code capi-VERSION.tar.gz}, with the native libraries as they were built.
   *
   * @param billOfMaterials names every library (CycloneDX)
   * @return the file
   */
  public Path write(Path folder, Path billOfMaterials) {
    String name = "capi-" + version;
    Path file = folder.resolve(name + ".tar.gz");
    try {
      PackageListing listing = new PackageListing();
      addTo(listing);
      listing.addBuildId();
      listing.add(billOfMaterials, name + ".cdx.json");
      return TarArchive.write(listing, name, file);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + file, e);
    }
  }

  /** The files of one platform's package, without the bill of materials. */
  public PackageListing list(Platform platform) throws IOException {
    return list(platform, true);
  }

  PackageListing list(Platform platform, boolean withHelm) throws IOException {
    PackageListing listing = new PackageListing();
    addTo(listing);
    new PlatformAdapter(project, platform, withHelm).adapt(listing);
    listing.addBuildId();
    return listing;
  }

  /** The files of clusterctl alone, which suit every platform. */
  PackageListing listClusterctl() throws IOException {
    PackageListing listing = new PackageListing();
    Set<Path> jars = new TreeSet<>();
    listing.add(project.resolve("LICENSE"), "LICENSE");
    addClusterctl(listing, jars);
    addLicences(listing, jars);
    return listing;
  }

  /** Adds all files but the bill of materials. */
  public void addTo(PackageContent content) throws IOException {
    content.add(project.resolve("capi"), "capi");
    content.link("bin/capi", "../capi");
    for (String document : DOCUMENTS) {
      addDocuments(content, project.resolve(document));
    }
    addPrograms(content);
  }

  private void addDocuments(PackageContent content, Path source) throws IOException {
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        Path name = project.relativize(file);
        if (name.toString().endsWith(".md")) {
          String page = PageLinks.keepWithin(name, Files.readString(file), DOCUMENTS);
          content.add(page.getBytes(StandardCharsets.UTF_8), name.toString());
        } else if (!name.toString().endsWith(".pyc")) {
          content.add(file, name.toString());
        }
      }
    }
  }

  private void addPrograms(PackageContent content) throws IOException {
    Set<Path> jars = new TreeSet<>();
    for (Component component : Component.values()) {
      if (component.role() == Component.Role.SERVICE) {
        Path program = ProgramFiles.jar(project, component).getParent();
        add(content, program, "programs/" + component.id(), jars);
      }
    }
    addWithLibraries(
        content, ProgramFiles.jar(project, Component.SIMULATOR), "programs/simulator", jars);
    addWithLibraries(
        content, project.resolve("deploy/local/target/capi-local.jar"), "programs/launcher", jars);
    addClusterctl(content, jars);
    addLicences(content, jars);
  }

  private void addClusterctl(PackageContent content, Set<Path> jars) throws IOException {
    content.link("bin/clusterctl", "../clusterctl/clusterctl");
    content.add(project.resolve("clusterctl/clusterctl"), "clusterctl/clusterctl");
    content.add(project.resolve("clusterctl/find-java.sh"), "clusterctl/find-java.sh");
    addWithLibraries(
        content,
        project.resolve("clusterctl/target/capi-clusterctl-" + version + ".jar"),
        "clusterctl",
        jars);
  }

  private static void addLicences(PackageContent content, Set<Path> jars) throws IOException {
    Licences licences = new Licences();
    for (Path jar : jars) {
      licences.collect(jar);
    }
    for (Map.Entry<String, byte[]> text : licences.texts().entrySet()) {
      content.add(text.getValue(), "licences/" + text.getKey());
    }
  }

  private static void addWithLibraries(
      PackageContent content, Path jar, String folder, Set<Path> jars) throws IOException {
    add(content, jar, folder + "/" + jar.getFileName(), jars);
    add(content, jar.resolveSibling("lib"), folder + "/lib", jars);
  }

  private static void add(PackageContent content, Path source, String name, Set<Path> jars)
      throws IOException {
    if (!Files.exists(source)) {
      throw new StartException(source + " is missing. Build it with: ./capi build");
    }
    content.add(source, name);
    try (Stream<Path> files = Files.walk(source)) {
      files.filter(file -> file.toString().endsWith(".jar")).forEach(jars::add);
    }
  }
}
