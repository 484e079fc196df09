package io.clusterapi.simulator.machine;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Starts the enabled services that Ignition installed, one at a time, each after those it needs.
 */
final class Systemd {
  private static final String FOLDER = "/etc/systemd/system/";
  private static final String METADATA_AGENT = "coreos-metadata.service";

  private final Machine machine;
  private final BootSource source;
  private final Shell shell;
  private final Consumer<String> log;
  private final Set<String> enabled = new LinkedHashSet<>();
  private final Set<String> masked = new LinkedHashSet<>();
  private final Map<String, CompletionStage<Boolean>> started = new HashMap<>();

  Systemd(Machine machine, BootSource source, Shell shell, Consumer<String> log) {
    this.machine = machine;
    this.source = source;
    this.shell = shell;
    this.log = log;
  }

  /** Takes an entry of Ignition's {@code systemd.units}. */
  void install(JsonNode unit) {
    String name = unit.path("name").asText();
    if (unit.has("contents")) {
      machine.files().write(FOLDER + name, unit.get("contents").asText());
    }
    for (JsonNode dropin : unit.path("dropins")) {
      String path = FOLDER + name + ".d/" + dropin.path("name").asText();
      machine.files().write(path, dropin.path("contents").asText());
    }
    if (unit.path("enabled").asBoolean()) {
      enabled.add(name);
    } else if (unit.has("enabled")) {
      enabled.remove(name);
    }
    if (unit.path("mask").asBoolean()) {
      masked.add(name);
    }
  }

  CompletionStage<Void> start() {
    CompletionStage<Boolean> all = CompletableFuture.completedFuture(true);
    for (String name : enabled) {
      all = all.thenCompose(_ -> start(name));
    }
    return all.thenAccept(_ -> {});
  }

  /** Completes with whether the unit is active. */
  private CompletionStage<Boolean> start(String name) {
    // A unit counts as active while its dependencies start, which ends a cycle.
    CompletionStage<Boolean> known =
        started.putIfAbsent(name, CompletableFuture.completedFuture(true));
    if (known != null) {
      return known;
    }
    List<String> required = words(name, "Requires");
    Set<String> earlier = new LinkedHashSet<>(required);
    earlier.addAll(words(name, "Wants"));
    words(name, "After").stream().filter(enabled::contains).forEach(earlier::add);
    CompletionStage<Boolean> ready = CompletableFuture.completedFuture(!masked.contains(name));
    for (String other : earlier) {
      ready =
          ready.thenCompose(well ->
              start(other).thenApply(active -> well && (active || !required.contains(other))));
    }
    return ready
        .thenCompose(well -> well ? run(name) : CompletableFuture.completedFuture(false))
        .thenApply(active -> {
          started.put(name, CompletableFuture.completedFuture(active));
          if (!active && !masked.contains(name)) {
            log.accept("[FAILED] Failed to start " + name + ".");
          }
          return active;
        });
  }

  private CompletionStage<Boolean> run(String name) {
    if (name.equals(METADATA_AGENT)) {
      StringBuilder text = new StringBuilder();
      source.metadataVariables().forEach((key, value) -> text.append(key + "=" + value + "\n"));
      machine.files().write("/run/metadata/coreos", text.toString());
      return CompletableFuture.completedFuture(true);
    }
    CompletionStage<Boolean> result = CompletableFuture.completedFuture(true);
    for (String path : values(name, "ConditionPathExists")) {
      if (machine.files().exists(path.replaceFirst("^!", "")) == path.startsWith("!")) {
        return result;
      }
    }
    UnitScript script = new UnitScript(machine, source, shell, environment(name), log);
    for (String key : List.of("ExecStartPre", "ExecStart", "ExecStartPost")) {
      for (String command : values(name, key)) {
        result =
            result.thenCompose(well ->
                well
                    ? script
                        .execute(command.replaceFirst("^[-+!]+", ""))
                        .thenApply(ended -> ended.succeeded() || command.startsWith("-"))
                    : CompletableFuture.completedFuture(false));
      }
    }
    return result;
  }

  private Map<String, String> environment(String name) {
    List<String> assignments = new ArrayList<>(words(name, "Environment"));
    for (String given : values(name, "EnvironmentFile")) {
      String path = given.replaceFirst("^-", "");
      Set<String> files =
          path.endsWith("*")
              ? machine.files().list(path.substring(0, path.length() - 1))
              : Set.of(path);
      files.forEach(
          file -> machine.files().readText(file).orElse("").lines().forEach(assignments::add));
    }
    Map<String, String> environment = new HashMap<>();
    for (String assignment : assignments) {
      String[] parts = assignment.replace("\"", "").split("=", 2);
      if (parts.length == 2) {
        environment.put(parts[0], parts[1]);
      }
    }
    return environment;
  }

  private List<String> words(String name, String key) {
    return values(name, key).stream().flatMap(value -> Stream.of(value.split("\\s+"))).toList();
  }

  /**
   * The values of a setting in the unit and its drop-ins. An empty value drops the earlier ones.
   */
  private List<String> values(String name, String key) {
    List<String> files = new ArrayList<>(List.of(FOLDER + name));
    files.addAll(machine.files().list(FOLDER + name + ".d/"));
    List<String> values = new ArrayList<>();
    for (String file : files) {
      String text = machine.files().readText(file).orElse("").replace("\\\n", " ");
      for (String line : text.lines().toList()) {
        String[] setting = line.split("=", 2);
        if (setting.length == 2 && setting[0].strip().equals(key)) {
          if (setting[1].isBlank()) {
            values.clear();
          } else {
            values.add(setting[1].strip());
          }
        }
      }
    }
    return values;
  }
}
