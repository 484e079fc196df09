package io.clusterapi.provider.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.cloud.Resource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Searches all that the cloud stores for the CA key of a control plane's bootstrap data. */
final class KeyCases {
  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{40,}={0,2}");

  private final ProviderRun run;
  private final String key = "ca-key-" + UUID.randomUUID();

  KeyCases(ProviderRun run) {
    this.run = run;
  }

  void noCopyStays() {
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    run.provision("cp-0", true, "");
    String data =
        """
        #cloud-config
        write_files:
        - {path: /etc/kubernetes/pki/ca.key, content: %s}
        runcmd:
        - kubeadm init --config /run/kubeadm/kubeadm.yaml
        """
            .formatted(key);
    run.surroundings().secrets().put(run.snapshot().namespace(), "cp-0", Map.of("value", data));
    run.until("the search finds the key on its way to the instance", () -> !findCopies().isEmpty());
    run.until("the machine is provisioned", () -> run.provisioned("cp-0"));

    run.joined("cp-0");
    run.during(Duration.ofMinutes(1));
    assertThat(findCopies())
        .as("copies of the key after the Node has joined")
        .isEqualTo(run.fixture().unreadableCopies().keySet());

    run.deprovision("cp-0");
    run.until("the machine is gone", () -> run.machines().isEmpty());
    assertThat(findCopies()).as("copies of the key after the Machine's deletion").isEmpty();
    run.delete();
  }

  /** Each copy as {@code TYPE FIELD}. */
  private Set<String> findCopies() {
    Set<String> copies = new TreeSet<>();
    for (Resource resource : run.surroundings().simulator().resources()) {
      Stream.of(resource.shown(), resource.hidden())
          .flatMap(JsonNode::propertyStream)
          .filter(field -> holdsKey(field.getValue()))
          .forEach(field -> copies.add(resource.key().type() + " " + field.getKey()));
    }
    return copies;
  }

  private boolean holdsKey(JsonNode value) {
    return value.isTextual()
        ? holdsKey(value.asText())
        : value.valueStream().anyMatch(this::holdsKey);
  }

  private boolean holdsKey(String text) {
    return text.contains(key)
        || BASE64.matcher(text).results().anyMatch(found -> holdsKey(decode(found.group())));
  }

  private static String decode(String base64) {
    try {
      byte[] bytes = Base64.getDecoder().decode(base64);
      boolean gzip = bytes[0] == 0x1f && bytes[1] == (byte) 0x8b;
      try (InputStream raw = new ByteArrayInputStream(bytes);
          InputStream plain = gzip ? new GZIPInputStream(raw) : raw) {
        return new String(plain.readAllBytes(), UTF_8);
      }
    } catch (IllegalArgumentException | IOException _) {
      // Identifiers may look like base64.
      return "";
    }
  }
}
