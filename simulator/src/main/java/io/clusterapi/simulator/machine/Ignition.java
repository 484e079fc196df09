package io.clusterapi.simulator.machine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Boots one machine as Ignition does: it fetches the configs that the first one refers to, writes
 * their files and units, and lets {@link Systemd} start the units. After an error no unit starts.
 */
final class Ignition {
  /** There once the boot is over, so that a machine switched on again does not boot anew. */
  static final String FINISHED = "/etc/.ignition-result.json";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int NESTING = 10;

  private final Machine machine;
  private final BootSource source;
  private final Systemd systemd;
  private final Consumer<String> log;
  private final BooleanSupplier poweredOn;

  Ignition(
      Machine machine,
      BootSource source,
      Shell shell,
      Consumer<String> log,
      BooleanSupplier poweredOn) {
    this.machine = machine;
    this.source = source;
    this.systemd = new Systemd(machine, source, shell, log);
    this.log = log;
    this.poweredOn = poweredOn;
  }

  /** Ends when the boot is over, whether well or badly. */
  CompletionStage<Void> boot(byte[] data) {
    log.accept(
        "ignition: booting %s (%s) as %s"
            .formatted(source.name(), machine.id(), machine.hostname()));
    CompletionStage<Void> units;
    try {
      List<JsonNode> configs = new ArrayList<>();
      collect(data, configs, 0);
      for (JsonNode config : configs) {
        writeFiles(config);
        config.at("/systemd/units").forEach(systemd::install);
      }
      log.accept("Ignition finished successfully");
      units = systemd.start();
    } catch (BootFailure e) {
      log.accept("Ignition failed: " + e.getMessage());
      units = CompletableFuture.completedFuture(null);
    }
    return units.thenRun(() -> {
      if (poweredOn.getAsBoolean()) {
        machine.files().write(FINISHED, "{}\n");
      }
    });
  }

  private void collect(byte[] data, List<JsonNode> configs, int depth) {
    if (depth > NESTING) {
      throw new BootFailure("configs refer to each other more than " + NESTING + " levels deep");
    }
    JsonNode config;
    try {
      config = JSON.readTree(data);
    } catch (IOException _) {
      throw new BootFailure("config is not valid JSON");
    }
    if (!config.at("/ignition/version").asText().matches("(2\\.[0-3]|3\\.[0-4])\\.0")) {
      throw new BootFailure("unsupported config version");
    }
    if (!configs.isEmpty() && isVersion3(config) && !isVersion3(configs.getFirst())) {
      throw new BootFailure("a config of version 2 cannot append one of version 3");
    }
    JsonNode others = config.at("/ignition/config");
    if (others.path("replace").hasNonNull("source")) {
      collect(fetch(others.at("/replace/source").asText()), configs, depth + 1);
      return;
    }
    configs.add(config);
    for (JsonNode other : others.path(isVersion3(config) ? "merge" : "append")) {
      collect(fetch(other.path("source").asText()), configs, depth + 1);
    }
  }

  private static boolean isVersion3(JsonNode config) {
    return config.at("/ignition/version").asText().startsWith("3.");
  }

  private byte[] fetch(String url) {
    if (!url.startsWith("data:")) {
      return source.fetch(url);
    }
    int comma = url.indexOf(',');
    try {
      String text = url.substring(comma + 1);
      return url.substring(0, comma + 1).endsWith(";base64,")
          ? Base64.getDecoder().decode(text)
          : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.ISO_8859_1)
              .getBytes(StandardCharsets.ISO_8859_1);
    } catch (IllegalArgumentException _) {
      throw new BootFailure("invalid data URL");
    }
  }

  private void writeFiles(JsonNode config) {
    boolean version3 = isVersion3(config);
    Set<String> paths = new HashSet<>();
    for (JsonNode file : config.at("/storage/files")) {
      String path = file.path("path").asText();
      if (!path.startsWith("/") || (version3 && !paths.add(path))) {
        throw new BootFailure("the path " + path + " is relative or defined twice");
      }
      if (!version3 && !file.hasNonNull("filesystem")) {
        throw new BootFailure("no filesystem specified for " + path);
      }
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      if (file.path("append").asBoolean() || !file.has("contents")) {
        machine.files().read(path).ifPresent(before -> content.writeBytes(before.content()));
      }
      content.writeBytes(content(file.path("contents")));
      file.path("append").forEach(addition -> content.writeBytes(content(addition)));
      MachineFile written =
          new MachineFile(
              content.toByteArray(),
              file.at("/user/name").asText("root") + ":" + file.at("/group/name").asText("root"),
              "%04o".formatted(file.path("mode").asInt(0644)));
      // The booted system mounts an empty /run over the one that Ignition saw.
      if (!path.startsWith("/run/")) {
        machine.files().write(path, written);
      }
      log.accept("ignition: wrote " + path + " (" + written + ")");
    }
  }

  private byte[] content(JsonNode resource) {
    String url = resource.path("source").asText();
    if (url.matches("(https?|tftp)://.*")) {
      log.accept(
          "ignition: "
              + url.replaceFirst("//[^/]*@", "//").replaceFirst("\\?.*", "")
              + " (noted, not fetched)");
      return new byte[0];
    }
    byte[] bytes = url.isEmpty() ? new byte[0] : fetch(url);
    return resource.path("compression").asText().equals("gzip")
        ? UserData.gunzip(bytes, "a file")
        : bytes;
  }
}
