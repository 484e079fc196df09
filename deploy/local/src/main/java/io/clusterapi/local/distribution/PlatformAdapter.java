package io.clusterapi.local.distribution;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.distribution.NativeLibrary.Artifact;
import io.clusterapi.local.distribution.NativeLibrary.Replacement;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Gives the built programs the native libraries of one platform, and removes all others.
 *
 * @param project the checkout, whose Maven downloads what the build lacks
 * @param withHelm false leaves Helm out
 */
record PlatformAdapter(Path project, Platform platform, boolean withHelm) {
  private static final Pattern MAIN_JAR = Pattern.compile("programs/[^/]+/[^/]+\\.jar");
  private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");

  /** Only a checkout can build packages. */
  private static final Predicate<String> PACKAGING_TOOL =
      Pattern.compile("(programs/launcher/)?lib/(jdeb|ant)-[\\d.]+\\.jar").asMatchPredicate();

  void adapt(PackageListing listing) throws IOException {
    listing.files().keySet().removeIf(PACKAGING_TOOL);
    new CodecTrimmer(platform).trim(listing, project.resolve("target/native/" + platform.id()));
    List<String> built = List.copyOf(listing.files().keySet());
    for (String path : built) {
      Optional<Replacement> replacement = NativeLibrary.findReplacement(path, platform, built);
      if (replacement.isPresent()) {
        replace(listing, path, replacement.get());
      } else if (MAIN_JAR.matcher(path).matches()) {
        adaptMainJar(listing, path);
      }
    }
  }

  private void replace(PackageListing listing, String path, Replacement replacement)
      throws IOException {
    boolean wanted = isWanted(replacement);
    if (!wanted || !path.equals(replacement.path())) {
      listing.files().remove(path);
    }
    if (wanted && !listing.files().containsKey(replacement.path())) {
      Path jar = download(replacement);
      listing.add(
          replacement.library() == NativeLibrary.CRYPTOGRAPHY ? unsigned(jar) : jar,
          replacement.path());
    }
  }

  private void adaptMainJar(PackageListing listing, String path) throws IOException {
    ByteArrayOutputStream adapted = new ByteArrayOutputStream();
    try (InputStream jar = listing.files().get(path).source().open()) {
      copyJar(jar, adapted);
    }
    listing.add(adapted.toByteArray(), path);
  }

  /** As in the build: a class-data archive leaves signed classes out. */
  private Path unsigned(Path jar) throws IOException {
    Path copy = jar.resolveSibling("unsigned-" + jar.getFileName());
    copyJar(Files.newInputStream(jar), Files.newOutputStream(copy));
    return copy;
  }

  /** Copies a jar without its signature, and with the platform's libraries in its class path. */
  private void copyJar(InputStream source, OutputStream target) throws IOException {
    try (ZipInputStream in = new ZipInputStream(source);
        ZipOutputStream out = new ZipOutputStream(target)) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (SIGNATURE.matcher(entry.getName()).matches()) {
          continue;
        }
        ZipEntry copy = new ZipEntry(entry.getName());
        copy.setTime(entry.getTime());
        out.putNextEntry(copy);
        if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
          Manifest manifest = new Manifest(in);
          manifest
              .getMainAttributes()
              .computeIfPresent(
                  Attributes.Name.CLASS_PATH, (_, paths) -> adaptClassPath(paths.toString()));
          manifest.write(out);
        } else {
          in.transferTo(out);
        }
      }
    }
  }

  private String adaptClassPath(String classPath) {
    Set<String> paths = new LinkedHashSet<>();
    List<String> built = List.of(classPath.strip().split("\\s+", -1));
    for (String path : built) {
      Optional<Replacement> replacement = NativeLibrary.findReplacement(path, platform, built);
      if (replacement.map(this::isWanted).orElse(true)) {
        paths.add(replacement.map(Replacement::path).orElse(path));
      }
    }
    paths.removeIf(PACKAGING_TOOL);
    return String.join(" ", paths);
  }

  private boolean isWanted(Replacement replacement) {
    return withHelm || replacement.library() != NativeLibrary.HELM;
  }

  private Path download(Replacement replacement) throws IOException {
    Artifact artifact = replacement.artifact();
    Path directory = Files.createDirectories(project.resolve("target/native"));
    Path jar = directory.resolve(artifact.fileName());
    if (Files.exists(jar)) {
      return jar;
    }
    Path log = directory.resolve("download.log");
    Path incoming = directory.resolve("incoming");
    Files.deleteIfExists(incoming.resolve(artifact.fileName()));
    Process maven =
        new ProcessBuilder(
                "mvn",
                "-B",
                "-N",
                "dependency:copy",
                "-Dartifact=" + artifact.coordinates(),
                "-DoutputDirectory=" + incoming)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (maven.onExit().join().exitValue() != 0) {
      throw new Failure(
          "Maven could not download %s for %s. Its output is in %s."
              .formatted(artifact.coordinates(), platform.id(), log),
          replacement.library() == NativeLibrary.HELM
              ? "Use a Maven repository that has this artifact, or add --without-helm to build a package"
                  + " that cannot install charts."
              : "Use a Maven repository that has this artifact.");
    }
    return Files.move(incoming.resolve(artifact.fileName()), jar);
  }
}
