package io.clusterapi.simulator.workload.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.workload.image.Image;
import io.clusterapi.simulator.workload.store.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Command, environment and working folder of a container.
 *
 * @param folder where it runs
 */
record Launch(List<String> command, Map<String, String> environment, Path folder) {
  private static final Pattern REFERENCE = Pattern.compile("\\$(\\$|\\(([A-Za-z_][\\w.\\-]*)\\))");
  private static final String JAVA_OPTIONS = "JAVA_TOOL_OPTIONS";

  /**
   * @param folder the Pod's own
   * @throws NotYetException when a ConfigMap or Secret that the environment names is missing
   */
  static Launch of(
      PodHost host, Path folder, PodVolumes volumes, JsonNode pod, JsonNode container, Image image)
      throws NotYetException {
    Translation here = volumes.translation();
    Map<String, String> asked = asked(host, pod, container);
    Map<String, String> all = new LinkedHashMap<>(machine(host, folder, pod));
    Map<String, String> known =
        Map.of(
            "POD_IP",
            pod.at("/status/podIP").asText(),
            "SERVICE_ACCOUNT",
            here.apply(PodVolumes.ACCOUNT));
    image.environment().forEach((name, value) -> all.put(name, expanded(value, known)));
    asked.forEach((name, value) -> all.put(name, here.apply(value)));
    List<String> java = new ArrayList<>(javaOptions(folder, volumes, pod, container, here));
    Optional.ofNullable(all.get(JAVA_OPTIONS)).ifPresent(java::add);
    all.put(JAVA_OPTIONS, String.join(" ", java));
    List<String> command = new ArrayList<>();
    Json.stream(container.path("command")).forEach(word -> command.add(word.asText()));
    boolean own = !command.isEmpty();
    Json.stream(container.path("args")).forEach(word -> command.add(word.asText()));
    command.replaceAll(word -> here.apply(expanded(word, asked)));
    if (!own) {
      if (command.isEmpty()) {
        command.addAll(image.arguments());
      }
      command.addAll(0, image.entrypoint());
    }
    String directory = container.path("workingDir").asText();
    String working = directory.isEmpty() ? image.workingDirectory() : here.apply(directory);
    return new Launch(command, all, working.isEmpty() ? folder : Path.of(working));
  }

  private static Map<String, String> machine(PodHost host, Path folder, JsonNode pod) {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("PATH", System.getenv().getOrDefault("PATH", "/usr/bin:/bin"));
    variables.put("HOME", folder.toString());
    variables.put("HOSTNAME", pod.at("/metadata/name").asText());
    variables.put("LC_ALL", "C.UTF-8");
    variables.put("KUBERNETES_SERVICE_HOST", host.api().serviceHost());
    variables.put("KUBERNETES_SERVICE_PORT", Integer.toString(host.api().port()));
    variables.put("KUBERNETES_SERVICE_PORT_HTTPS", Integer.toString(host.api().port()));
    return variables;
  }

  /** What a JVM needs to find the cluster's names, its own temporary folder, and its limits. */
  private static List<String> javaOptions(
      Path folder, PodVolumes volumes, JsonNode pod, JsonNode container, Translation here) {
    List<String> options = new ArrayList<>();
    options.add("-Djdk.net.hosts.file=" + folder.resolve("hosts"));
    options.add("-Dvertx.disableDnsResolver=true");
    String temporary = here.apply("/tmp");
    options.add("-Djava.io.tmpdir=" + (temporary.equals("/tmp") ? folder : temporary));
    double memory = PodFields.quantity(container.at("/resources/limits/memory").asText("0"));
    if (memory > 0) {
      options.add("-XX:MaxRAM=" + (long) memory);
    }
    double processors = PodFields.quantity(container.at("/resources/limits/cpu").asText("0"));
    if (processors > 0) {
      options.add("-XX:ActiveProcessorCount=" + (int) Math.ceil(processors));
    }
    if (volumes.hasAccount(pod)) {
      String account = here.apply(PodVolumes.ACCOUNT);
      options.add("-Dkubernetes.auth.serviceAccount.token=" + account + "/token");
      options.add("-Dkubernetes.certs.ca.file=" + account + "/ca.crt");
      options.add("-Dkubenamespace=" + account + "/namespace");
    }
    return options;
  }

  private static Map<String, String> asked(PodHost host, JsonNode pod, JsonNode container)
      throws NotYetException {
    Configuration configuration =
        new Configuration(host.writer().store(), pod.at("/metadata/namespace").asText());
    Map<String, String> variables = new LinkedHashMap<>();
    for (JsonNode source : container.path("envFrom")) {
      boolean secret = source.has("secretRef");
      JsonNode reference = source.path(secret ? "secretRef" : "configMapRef");
      String name = reference.path("name").asText();
      boolean optional = reference.path("optional").asBoolean();
      configuration
          .entries(secret ? "secret" : "configmap", name, optional)
          .forEach((key, value) ->
              variables.put(
                  source.path("prefix").asText() + key,
                  new String(value, java.nio.charset.StandardCharsets.UTF_8)));
    }
    for (JsonNode variable : container.path("env")) {
      String name = variable.path("name").asText();
      JsonNode from = variable.path("valueFrom");
      if (from.has("configMapKeyRef")) {
        configuration
            .value("configmap", from.path("configMapKeyRef"))
            .ifPresent(value -> variables.put(name, value));
      } else if (from.has("secretKeyRef")) {
        configuration
            .value("secret", from.path("secretKeyRef"))
            .ifPresent(value -> variables.put(name, value));
      } else if (from.has("fieldRef")) {
        variables.put(name, PodFields.value(pod, from.at("/fieldRef/fieldPath").asText()));
      } else if (from.has("resourceFieldRef")) {
        variables.put(name, PodFields.resource(container, from.path("resourceFieldRef")));
      } else {
        variables.put(name, expanded(variable.path("value").asText(), variables));
      }
    }
    return variables;
  }

  /** {@code $(NAME)} is the variable's value, {@code $$} a dollar; unknown names stay. */
  static String expanded(String text, Map<String, String> variables) {
    return REFERENCE
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group(2) == null
                    ? "$"
                    : variables.getOrDefault(found.group(2), found.group())));
  }
}
