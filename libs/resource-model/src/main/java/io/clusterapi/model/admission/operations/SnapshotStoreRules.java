package io.clusterapi.model.admission.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;

/** A store is either a bucket or a folder. */
public final class SnapshotStoreRules implements Rules {
  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    JsonNode spec = object.path("spec");
    if (spec.has("s3") == spec.has("folder")) {
      problems.required("spec", "exactly one of s3 and folder must be set");
    }
    OperationFields.checkNames(
        object,
        problems,
        "spec.folder.name",
        "spec.s3.bucket",
        "spec.s3.secretName",
        "spec.encryption.secretName");
    if (spec.path("s3").has("endpoint") && !isServer(Trees.text(spec, "s3.endpoint"))) {
      // The value is not quoted, since it may hold a password.
      problems.forbidden(
          "spec.s3.endpoint",
          "must be https:// or http:// and a host, without user, query or fragment");
    }
    String endpoint = Trees.text(spec, "s3.endpoint");
    if (needsPathStyle(endpoint) && !spec.at("/s3/pathStyle").asBoolean()) {
      problems.required(
          "spec.s3.pathStyle",
          "must be true when the host in spec.s3.endpoint is written as an IP address");
    }
    if (endpoint.startsWith("http:") && spec.path("s3").has("caBundle")) {
      problems.forbidden(
          "spec.s3.caBundle", "can be set only if spec.s3.endpoint begins with https://");
    }
    for (String place : List.of("spec.folder.name", "spec.s3.bucket", "spec.s3.prefix")) {
      if (!Trees.text(object, place).equals(Trees.text(existing.orElse(object), place))) {
        problems.forbidden(
            place,
            "cannot be changed, since existing snapshots would become unreachable: create another"
                + " SnapshotStore");
      }
    }
  }

  /** Whether an S3 endpoint has an IP address, to which no bucket name can be prefixed. */
  public static boolean needsPathStyle(String endpoint) {
    return endpoint.matches("https?://([0-9.]+([:/].*)?|\\[.*)");
  }

  public static boolean isServer(String text) {
    try {
      URI url = new URI(text);
      return text.matches("https?://[^@?#]+") && url.getHost() != null;
    } catch (URISyntaxException _) {
      return false;
    }
  }
}
