package io.clusterapi.model.conversion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ProviderCatalog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts objects between served versions. Arguments are not changed.
 *
 * <p>Unknown fields keep their path, so that strict validation of the result names them. Converting
 * to another version and back gives the same object: the annotation {@code
 * cluster.x-k8s.io/conversion-data} keeps the values that the other version lacks. The only
 * addition is the namespace of references in v1beta1.
 */
public final class Conversion {
  private static final Map<String, List<VersionPair>> PAIRS = new HashMap<>();

  static {
    List<VersionPair> all = new ArrayList<>();
    all.addAll(ClusterConversion.PAIRS);
    all.addAll(ClusterClassConversion.PAIRS);
    all.addAll(MachineConversion.PAIRS);
    all.addAll(MachineHealthCheckConversion.PAIRS);
    all.addAll(KubeadmConfigConversion.PAIRS);
    all.addAll(KubeadmControlPlaneConversion.PAIRS);
    all.addAll(ClusterResourceSetConversion.PAIRS);
    ProviderCatalog.implementing(ProviderConversions.class)
        .forEach(provider -> all.addAll(provider.versionPairs()));
    all.forEach(pair ->
        PAIRS.computeIfAbsent(key(pair.group(), pair.kind()), _ -> new ArrayList<>()).add(pair));
  }

  private Conversion() {}

  /**
   * The object in the version that is stored. Kinds with one version are returned as a copy,
   * Secrets with their text as data, and base64 in one line: who owns a field and what changed is
   * judged by what is stored.
   *
   * @throws ConversionRefused when the version is not served, a value has the wrong form, or a
   *     field is used that only the stored version has
   */
  public static ObjectNode toStorage(ObjectNode object) {
    String apiVersion = object.path("apiVersion").asText();
    VersionPair pair = pair(apiVersion, object.path("kind").asText());
    if (pair == null || apiVersion.equals(pair.storedApiVersion())) {
      ObjectNode copy = object.deepCopy();
      if (apiVersion.equals("v1") && object.path("kind").asText().equals("Secret")) {
        SecretText.intoData(copy);
        Base64Data.rewrite(copy, "data");
      } else if (apiVersion.equals("v1") && object.path("kind").asText().equals("ConfigMap")) {
        Base64Data.rewrite(copy, "binaryData");
      }
      return copy;
    }
    if (!apiVersion.equals(pair.olderApiVersion())) {
      throw unserved(pair, apiVersion);
    }
    return pair.toStored(object);
  }

  /**
   * Converts a stored object to another version.
   *
   * @param apiVersion for example {@code cluster.x-k8s.io/v1beta1}
   * @throws ConversionRefused when the kind is not served in that version
   */
  public static ObjectNode to(ObjectNode storage, String apiVersion) {
    VersionPair pair =
        pair(storage.path("apiVersion").asText(), storage.path("kind").asText(), apiVersion);
    if (storage.path("apiVersion").asText().equals(apiVersion)) {
      return storage.deepCopy();
    }
    if (pair == null) {
      throw new ConversionRefused(
          "apiVersion", storage.path("kind").asText() + " is not served as " + apiVersion);
    }
    if (!apiVersion.equals(pair.olderApiVersion())) {
      throw unserved(pair, apiVersion);
    }
    return pair.toOlder(storage);
  }

  /**
   * Converts a stored object for a client that reads a version, with that version's conditions and
   * counters. The stored version also shows the deprecated counters.
   *
   * @throws ConversionRefused when the kind is not served in that version
   */
  public static ObjectNode shown(ObjectNode storage, String apiVersion) {
    if (storage.path("apiVersion").asText().equals(apiVersion)) {
      return OlderCounters.addedTo(storage);
    }
    ObjectNode filled = storage.deepCopy();
    OlderStatus.fill(filled);
    return to(filled, apiVersion);
  }

  /** Whether {@link #shown} leaves the objects of a kind as they are in the stored version. */
  public static boolean isShownAsStored(String kind) {
    return !OlderCounters.existIn(kind);
  }

  /**
   * The path of a field in another version.
   *
   * @param storage the object in the storage version; it need not be valid
   * @param path in the storage version, such as {@code spec.deletion.nodeDrainTimeoutSeconds}
   * @return such as {@code spec.nodeDrainTimeout}
   */
  public static String path(ObjectNode storage, String apiVersion, String path) {
    VersionPair pair =
        pair(storage.path("apiVersion").asText(), storage.path("kind").asText(), apiVersion);
    return pair == null || !apiVersion.equals(pair.olderApiVersion())
        ? path
        : new OlderPath(storage, pair::down).of(path);
  }

  /** Whether objects of the kind can be sent and read in that version. */
  public static boolean serves(String apiVersion, String kind) {
    VersionPair pair = pair(apiVersion, kind);
    return pair != null
        && (apiVersion.equals(pair.storedApiVersion())
            || apiVersion.equals(pair.olderApiVersion()));
  }

  private static ConversionRefused unserved(VersionPair pair, String apiVersion) {
    return new ConversionRefused(
        "apiVersion",
        pair.kind()
            + " is not served as "
            + apiVersion
            + ": use "
            + pair.storedApiVersion()
            + " or "
            + pair.olderApiVersion());
  }

  private static VersionPair pair(String apiVersion, String kind) {
    return pair(apiVersion, kind, apiVersion);
  }

  /** The kind's pair with the wanted older version, else its first; null if it has none. */
  private static VersionPair pair(String apiVersion, String kind, String wanted) {
    int slash = apiVersion.indexOf('/');
    List<VersionPair> pairs = PAIRS.get(key(slash < 0 ? "" : apiVersion.substring(0, slash), kind));
    if (pairs == null) {
      return null;
    }
    return pairs.stream()
        .filter(pair -> pair.olderApiVersion().equals(wanted))
        .findFirst()
        .orElse(pairs.getFirst());
  }

  private static String key(String group, String kind) {
    return group + "/" + kind;
  }
}
