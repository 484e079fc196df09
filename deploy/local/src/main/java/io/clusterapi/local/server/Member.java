package io.clusterapi.local.server;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.clusterapi.local.Component;
import io.clusterapi.local.ExternalServers;
import io.clusterapi.local.Options;
import io.clusterapi.local.ServiceNetwork;
import io.clusterapi.local.install.InstallPlanner;
import io.clusterapi.local.settings.SettingsFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * What a server last reported of itself.
 *
 * @param featureLevel the newest level that its release knows
 * @param ports of its services, without the gateway
 * @param digests of the files and settings that must be equal on all servers, by name
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Member(
    String address,
    String release,
    int featureLevel,
    List<Integer> ports,
    Map<String, String> digests) {
  private static final List<String> FILE_SETTINGS =
      List.of(
          "capi.secrets.key-file",
          "capi.internal.token-file",
          "capi.gateway.tokens-file",
          "capi.gateway.roles-file",
          "capi.backup.passphrase-file");

  static Member of(Options options, String release, int featureLevel, SharedKeys keys) {
    Map<String, String> shared = keys.read();
    String identity = shared.getOrDefault(SharedKeys.IDENTITY, "none");
    shared.keySet().removeIf(name -> !SharedKeys.mustBeEqual(name));
    for (String key : FILE_SETTINGS) {
      String file = options.serviceSettings().getOrDefault(key, "");
      if (!file.isBlank()) {
        shared.put(key, SettingsFile.read(Path.of(file)).text());
      }
    }
    shared.put(
        InstallPlanner.PROVIDERS,
        options.components().stream()
            .flatMap(each -> each.infrastructure().stream())
            .collect(Collectors.joining(",")));
    shared.put(
        ExternalServers.BROKERS,
        options.serviceSettings().getOrDefault(ExternalServers.BROKERS, ""));
    shared.replaceAll((_, text) -> digest(identity, text));
    return new Member(
        new ServiceNetwork(options).address().orElse(""),
        release,
        featureLevel,
        options.components().stream()
            .filter(each -> each.role() == Component.Role.SERVICE && each != Component.GATEWAY)
            .map(options.ports()::get)
            .toList(),
        shared);
  }

  /** The names of the files and settings in which the two differ. */
  List<String> differences(Member other) {
    return Stream.concat(digests.keySet().stream(), other.digests.keySet().stream())
        .distinct()
        .sorted()
        .filter(name -> !Objects.equals(digests.get(name), other.digests.get(name)))
        .toList();
  }

  /** Keyed, so that a reader of the database cannot test guesses of a passphrase. */
  private static String digest(String key, String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
      return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every JDK has HMAC-SHA256", e);
    }
  }
}
