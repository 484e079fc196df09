package io.clusterapi.e2e.stack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A support bundle as its reader gets it.
 *
 * @param files by their path below the bundle's folder
 */
public record GatheredBundle(Map<String, String> files) {

  /** Runs the command, which must succeed. */
  public static GatheredBundle of(Path kubeconfig, Path folder, String arguments)
      throws IOException {
    Path file = Files.createTempDirectory(folder, "bundle").resolve("bundle.zip");
    Commands.clusterctl(kubeconfig, 0, "support-bundle -o " + file + " " + arguments);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    Map<String, String> files = new TreeMap<>();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        files.put(
            entry.getName().split("/", 2)[1],
            new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return new GatheredBundle(files);
  }

  public String text(String file) {
    assertThat(files.keySet()).contains(file);
    return files.get(file);
  }

  public String summary() {
    return text("SUMMARY.txt");
  }

  public JsonNode yaml(String file) {
    return Manifests.value(text(file), Limits.DEFAULT);
  }

  /** Which files hold which secret. */
  public List<String> find(Leaks leaks) {
    List<String> found = new ArrayList<>();
    files.forEach((name, text) ->
        leaks
            .finds(text.getBytes(StandardCharsets.UTF_8))
            .forEach(secret -> found.add(secret + " in " + name)));
    return found;
  }
}
