package io.clusterapi.local.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.RegistryImage;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.frontend.CredentialRetrieverFactory;
import io.clusterapi.clusterctl.Failure;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The base of the programs' images: an image with a Java runtime.
 *
 * @param file as {@code docker save} writes it
 * @param architecture such as {@code amd64}
 * @param java folder of the Java runtime inside
 */
record BaseImage(Path file, String architecture, String java) {
  private static final int JAVA = 25;
  private static final String ADVICE = "Set --base to an image with Java " + JAVA + " or newer.";
  private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(?:1\\.)?(\\d{1,3})");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern LAUNCHER = Pattern.compile("(?:\\./|/)?(.*)/bin/java");

  /** Reads an image that was saved to a file. */
  static BaseImage read(Path file) {
    try {
      JsonNode config = JSON.readTree(content(file, manifest(file).path("Config").asText()));
      for (String layer : layers(file)) {
        Optional<String> java = findJava(file, layer);
        if (java.isPresent()) {
          requireJavaVersion(file, layer, java.get());
          return new BaseImage(file, config.path("architecture").asText(), java.get());
        }
      }
    } catch (IOException e) {
      throw new Failure(
          "The base image %s cannot be read: %s.".formatted(file, e.getMessage()),
          "Specify an image in a registry, or a file written by docker save.");
    }
    throw new Failure(
        "The base image %s has no Java runtime: there is no bin/java in it.".formatted(file),
        ADVICE);
  }

  /** Saves an image of a registry to a file of the folder. */
  static BaseImage pull(String name, String architecture, Path folder, Registry registry) {
    Path file = folder.resolve("base-" + architecture + ".tar");
    try {
      ImageReference reference = ImageReference.parse(name);
      RegistryImage image = RegistryImage.named(reference);
      CredentialRetrieverFactory credentials =
          CredentialRetrieverFactory.forImage(reference, _ -> {});
      image.addCredentialRetriever(credentials.dockerConfig());
      image.addCredentialRetriever(credentials.wellKnownCredentialHelpers());
      registry.run(
          Jib.from(image).addPlatform(architecture, "linux"),
          Containerizer.to(TarImage.at(file).named("base")));
      return read(file);
    } catch (InvalidImageReferenceException _) {
      throw new Failure(
          "\"%s\" is neither a file nor the name of an image.".formatted(name), ADVICE);
    }
  }

  /** Unpacks the Java runtime and returns its folder. */
  Path unpackJava(Path folder) throws IOException {
    for (String layer : layers(file)) {
      try (TarArchiveInputStream files = new TarArchiveInputStream(plain(content(file, layer)))) {
        for (TarArchiveEntry entry = files.getNextEntry();
            entry != null;
            entry = files.getNextEntry()) {
          String name = entry.getName().replaceFirst("^(\\./|/)", "");
          Path target = folder.resolve(name).normalize();
          if (name.startsWith(java + "/") && target.startsWith(folder)) {
            unpack(files, entry, target, folder);
          }
        }
      }
    }
    return folder.resolve(java);
  }

  private static void unpack(
      TarArchiveInputStream files, TarArchiveEntry entry, Path target, Path folder)
      throws IOException {
    if (entry.isDirectory()) {
      Files.createDirectories(target);
      return;
    }
    Files.createDirectories(target.getParent());
    Files.deleteIfExists(target);
    if (entry.isSymbolicLink()) {
      Files.createSymbolicLink(target, Path.of(entry.getLinkName()));
    } else if (entry.isLink()) {
      Files.createLink(target, folder.resolve(entry.getLinkName().replaceFirst("^(\\./|/)", "")));
    } else {
      Files.copy(files, target);
      if ((entry.getMode() & 0100) != 0 && !target.toFile().setExecutable(true)) {
        throw new IOException("cannot make " + target + " executable");
      }
    }
  }

  private static Optional<String> findJava(Path file, String layer) throws IOException {
    try (TarArchiveInputStream files = new TarArchiveInputStream(plain(content(file, layer)))) {
      for (TarArchiveEntry entry = files.getNextEntry();
          entry != null;
          entry = files.getNextEntry()) {
        Matcher launcher = LAUNCHER.matcher(entry.getName());
        if (entry.isFile() && !entry.isLink() && launcher.matches()) {
          return Optional.of(launcher.group(1));
        }
      }
      return Optional.empty();
    }
  }

  /** Rejects a runtime whose release file names an older version. */
  private static void requireJavaVersion(Path file, String layer, String java) throws IOException {
    try (TarArchiveInputStream files = new TarArchiveInputStream(plain(content(file, layer)))) {
      TarArchiveEntry entry = files.getNextEntry();
      while (entry != null && !entry.getName().endsWith(java + "/release")) {
        entry = files.getNextEntry();
      }
      Matcher version =
          VERSION.matcher(
              entry == null ? "" : new String(files.readAllBytes(), StandardCharsets.UTF_8));
      if (version.find() && Integer.parseInt(version.group(1)) < JAVA) {
        throw new Failure(
            "The base image %s has Java %s.".formatted(file, version.group(1)), ADVICE);
      }
    }
  }

  private static List<String> layers(Path file) throws IOException {
    List<String> layers = new ArrayList<>();
    manifest(file).path("Layers").forEach(layer -> layers.add(layer.asText()));
    return layers;
  }

  private static JsonNode manifest(Path file) throws IOException {
    return JSON.readTree(content(file, "manifest.json")).path(0);
  }

  /** A file of a tar; closing it closes the tar. */
  private static InputStream content(Path file, String name) throws IOException {
    TarArchiveInputStream tar =
        new TarArchiveInputStream(new BufferedInputStream(Files.newInputStream(file)));
    for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
      if (entry.getName().equals(name)) {
        return tar;
      }
    }
    tar.close();
    throw new IOException("there is no " + name + " in it");
  }

  private static InputStream plain(InputStream layer) throws IOException {
    BufferedInputStream buffered = new BufferedInputStream(layer);
    buffered.mark(2);
    boolean compressed = buffered.read() == 0x1f && buffered.read() == 0x8b;
    buffered.reset();
    return compressed ? new GZIPInputStream(buffered) : buffered;
  }
}
