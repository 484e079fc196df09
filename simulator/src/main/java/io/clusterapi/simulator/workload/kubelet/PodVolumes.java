package io.clusterapi.simulator.workload.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.StoredObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The volumes of one Pod, each a folder, and what of them each mount path stands for. */
final class PodVolumes {
  /** Where every container finds the token of its service account. */
  static final String ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";

  private static final String ACCOUNT_VOLUME = "kube-api-access";
  private static final int READABLE = 0644;
  // A real API server gives the tokens of Pods a year, too, whatever the Pod asks for.
  private static final Duration TOKEN_VALIDITY = Duration.ofDays(365);

  private final PodHost host;
  private final Path folder;
  private final Configuration configuration;
  private final Map<String, MountedFiles> mounted = new HashMap<>();
  private final Map<String, byte[]> tokens = new HashMap<>();
  private final Translation translation;

  /**
   * @param folder the Pod's own
   */
  PodVolumes(PodHost host, Path folder, JsonNode pod, String address) throws NotYetException {
    this.host = host;
    this.folder = folder;
    this.configuration =
        new Configuration(host.writer().store(), pod.at("/metadata/namespace").asText());
    this.translation = new Translation(paths(pod), address);
  }

  Translation translation() {
    return translation;
  }

  /** Whether containers find a token in it. */
  boolean hasAccount(JsonNode pod) {
    return host.tokens().isPresent()
        && pod.at("/spec/automountServiceAccountToken").asBoolean(true)
        && account(pod)
            .map(account -> account.path("automountServiceAccountToken").asBoolean(true))
            .orElse(false);
  }

  private Optional<JsonNode> account(JsonNode pod) {
    return host.writer()
        .store()
        .get(
            ObjectKey.core(
                "serviceaccounts",
                pod.at("/metadata/namespace").asText(),
                pod.at("/spec/serviceAccountName").asText("default")))
        .map(StoredObject::node);
  }

  static List<JsonNode> containers(JsonNode pod) {
    return Stream.concat(
            Json.stream(pod.at("/spec/initContainers")), Json.stream(pod.at("/spec/containers")))
        .toList();
  }

  private Map<String, String> paths(JsonNode pod) throws NotYetException {
    Map<String, String> paths = new HashMap<>();
    for (JsonNode container : containers(pod)) {
      host.images()
          .find(container.path("image").asText())
          .ifPresent(image -> paths.putAll(image.paths()));
    }
    if (hasAccount(pod)) {
      paths.put(ACCOUNT, own(ACCOUNT_VOLUME).toString());
    }
    for (JsonNode container : containers(pod)) {
      for (JsonNode mount : container.path("volumeMounts")) {
        Path volume = place(pod, volume(pod, mount.path("name").asText()));
        String path = mount.path("mountPath").asText().replaceFirst("(?<=.)/$", "");
        paths.put(path, volume.resolve(mount.path("subPath").asText()).toString());
      }
    }
    return paths;
  }

  private static JsonNode volume(JsonNode pod, String name) {
    return Json.stream(pod.at("/spec/volumes"))
        .filter(volume -> volume.path("name").asText().equals(name))
        .findFirst()
        .orElseGet(() -> Json.object().put("name", name));
  }

  private Path own(String name) {
    return folder.resolve("volumes").resolve(name);
  }

  private Path place(JsonNode pod, JsonNode volume) throws NotYetException {
    String claim = volume.at("/persistentVolumeClaim/claimName").asText();
    if (claim.isEmpty()) {
      return own(volume.path("name").asText());
    }
    String namespace = pod.at("/metadata/namespace").asText();
    JsonNode found =
        host.writer()
            .store()
            .get(ObjectKey.core("persistentvolumeclaims", namespace, claim))
            .orElseThrow(
                () -> new NotYetException("persistentvolumeclaim \"" + claim + "\" not found"))
            .node();
    return host.folder().resolve("claims").resolve(found.at("/metadata/uid").asText());
  }

  /**
   * Makes the folders, and writes what changed of the files.
   *
   * @throws NotYetException when something that a volume is made of is missing
   */
  void refresh(JsonNode pod) throws NotYetException {
    try {
      if (hasAccount(pod)) {
        mount(ACCOUNT_VOLUME, accountFiles(pod), READABLE);
      }
      for (JsonNode volume : pod.at("/spec/volumes")) {
        refresh(pod, volume);
      }
    } catch (IOException e) {
      throw new NotYetException(e.toString());
    }
  }

  private void mount(String name, Map<String, byte[]> files, int mode) throws IOException {
    mounted.computeIfAbsent(name, _ -> new MountedFiles(own(name))).write(files, mode);
  }

  private void refresh(JsonNode pod, JsonNode volume) throws IOException, NotYetException {
    String name = volume.path("name").asText();
    try {
      if (volume.has("emptyDir") || volume.has("persistentVolumeClaim")) {
        Files.createDirectories(place(pod, volume));
        return;
      }
      for (String kind : List.of("configMap", "secret", "downwardAPI", "projected")) {
        if (volume.has(kind)) {
          JsonNode source = volume.path(kind);
          Map<String, byte[]> files = new TreeMap<>();
          if (kind.equals("projected")) {
            for (JsonNode one : source.path("sources")) {
              for (var part : one.properties()) {
                files.putAll(files(pod, part.getKey(), part.getValue()));
              }
            }
          } else {
            files.putAll(files(pod, kind, source));
          }
          mount(name, files, source.path("defaultMode").asInt(READABLE));
          return;
        }
      }
    } catch (NotYetException missing) {
      throw new NotYetException(
          "MountVolume.SetUp failed for volume \"" + name + "\" : " + missing.getMessage());
    }
    throw new NotYetException(
        "volume \"" + name + "\" is of a kind that simulated clusters do not have");
  }

  private Map<String, byte[]> files(JsonNode pod, String kind, JsonNode source)
      throws NotYetException {
    switch (kind) {
      case "secret" -> {
        String name = source.path("secretName").asText(source.path("name").asText());
        return configuration.files("secret", name, source);
      }
      case "configMap" -> {
        Map<String, byte[]> files =
            new TreeMap<>(configuration.files("configmap", source.path("name").asText(), source));
        files.replaceAll((_, bytes) -> translated(bytes));
        return Collections.unmodifiableMap(files);
      }
      case "downwardAPI" -> {
        Map<String, byte[]> files = new TreeMap<>();
        for (JsonNode item : source.path("items")) {
          String value = PodFields.value(pod, item.at("/fieldRef/fieldPath").asText());
          files.put(item.path("path").asText(), value.getBytes(StandardCharsets.UTF_8));
        }
        return Collections.unmodifiableMap(files);
      }
      case "serviceAccountToken" -> {
        String audience = source.path("audience").asText();
        return Map.of(source.path("path").asText(), token(pod, audience));
      }
      default -> throw new NotYetException("a source " + kind + " is not simulated");
    }
  }

  /** Texts name mount paths; a file that is no text stays as it is. */
  private byte[] translated(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    return text.indexOf('\uFFFD') >= 0
        ? bytes
        : translation.apply(text).getBytes(StandardCharsets.UTF_8);
  }

  private Map<String, byte[]> accountFiles(JsonNode pod) throws NotYetException {
    return Map.of(
        "token",
        token(pod, ""),
        "ca.crt",
        host.api().authority().getBytes(StandardCharsets.UTF_8),
        "namespace",
        pod.at("/metadata/namespace").asText().getBytes(StandardCharsets.UTF_8));
  }

  private byte[] token(JsonNode pod, String audience) throws NotYetException {
    byte[] known = tokens.get(audience);
    if (known != null) {
      return known;
    }
    JsonNode account =
        account(pod).orElseThrow(() -> new NotYetException("the service account does not exist"));
    String token =
        host.tokens()
            .orElseThrow(() -> new NotYetException("this cluster has no key for tokens"))
            .issue(
                account, pod, audience.isEmpty() ? List.of() : List.of(audience), TOKEN_VALIDITY);
    byte[] bytes = token.getBytes(StandardCharsets.UTF_8);
    tokens.put(audience, bytes);
    return bytes;
  }
}
