package io.clusterapi.simulator.vsphere;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterapi.simulator.cloud.Resource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPInputStream;

/** The guestinfo options that cloud-init and Ignition read. */
final class GuestInfo {
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  private final JsonNode options;

  private GuestInfo(JsonNode options) {
    this.options = options;
  }

  /** With OVF settings cloud-init takes its OVF data source, and reads none of this. */
  static GuestInfo of(Resource vm) {
    boolean other = vm.shown().path("ovfSettings").asBoolean();
    return new GuestInfo(other ? MissingNode.getInstance() : vm.hidden().path("extraConfig"));
  }

  byte[] userData() {
    return decoded("guestinfo.userdata");
  }

  /** Empty without a config for Ignition. */
  byte[] ignitionConfig() {
    return decoded("guestinfo.ignition.config.data");
  }

  String metadataText() {
    return new String(decoded("guestinfo.metadata"), StandardCharsets.UTF_8);
  }

  /** The metadata; missing when there is none or it cannot be read, as a guest would have it. */
  JsonNode metadata() {
    try {
      JsonNode read = YAML.readTree(metadataText());
      return read == null ? MissingNode.getInstance() : read;
    } catch (IOException _) {
      return MissingNode.getInstance();
    }
  }

  private byte[] decoded(String key) {
    byte[] raw = options.path(key).asText("").getBytes(StandardCharsets.UTF_8);
    String encoding = options.path(key + ".encoding").asText("");
    try {
      return switch (encoding) {
        case "base64", "b64" -> Base64.getMimeDecoder().decode(raw);
        case "gzip+base64", "gz+b64" -> {
          byte[] packed = Base64.getMimeDecoder().decode(raw);
          try (GZIPInputStream gzip = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            yield gzip.readAllBytes();
          }
        }
        default -> raw;
      };
    } catch (IllegalArgumentException | IOException _) {
      return new byte[0];
    }
  }
}
