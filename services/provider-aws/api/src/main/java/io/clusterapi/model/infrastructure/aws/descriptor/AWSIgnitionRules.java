package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.conversion.Durations;
import java.time.Duration;
import java.util.List;

/** Rules for a cluster's bucket and for the Ignition settings of a machine or pool. */
final class AWSIgnitionRules {
  private static final long LONGEST_URL_SECONDS = Duration.ofDays(7).toSeconds();

  private AWSIgnitionRules() {}

  static void bucket(JsonNode bucket, String path, Problems problems) {
    if (!bucket.isObject()) {
      return;
    }
    String name = bucket.path("name").asText();
    if (name.contains("..") || name.matches("\\d+(\\.\\d+){3}")) {
      problems.invalid(
          path + ".name", name, "must not have two dots in a row, or be an IP address");
    }
    if (bucket.has("presignedURLDuration")) {
      String text = bucket.get("presignedURLDuration").asText();
      if (AWSMachinePoolRules.isDuration(text)
          && Durations.parse(text)
              .filter(life -> life > 0 && life <= LONGEST_URL_SECONDS)
              .isEmpty()) {
        problems.invalid(
            path + ".presignedURLDuration", text, "must be a duration from 1s to 168h");
      }
      return;
    }
    String rule =
        "must be set unless presignedURLDuration is set, because instances need an instance"
            + " profile to read the bucket";
    if (bucket.path("controlPlaneIAMInstanceProfile").asText().isEmpty()) {
      problems.required(path + ".controlPlaneIAMInstanceProfile", rule);
    }
    JsonNode nodes = bucket.path("nodesIAMInstanceProfiles");
    if (nodes.isEmpty() || nodes.valueStream().anyMatch(profile -> profile.asText().isEmpty())) {
      problems.required(path + ".nodesIAMInstanceProfiles", rule);
    }
  }

  static void machine(JsonNode spec, String path, Problems problems) {
    JsonNode ignition = spec.path("ignition");
    if (!ignition.isObject()) {
      return;
    }
    if (!spec.path("cloudInit").isEmpty()) {
      problems.forbidden(path + ".cloudInit", "only one of cloudInit and ignition may be set");
    }
    for (String field : List.of("proxy", "tls")) {
      String at = path + ".ignition." + field;
      if (ignition.has(field) && ignition.path("version").asText("2.3").compareTo("3.1") < 0) {
        problems.forbidden(at, "needs ignition.version 3.1 or later");
      } else if (ignition.has(field)
          && ignition.path("storageType").asText().equals("UnencryptedUserData")) {
        problems.forbidden(
            at,
            "cannot be set with storageType UnencryptedUserData, because it applies"
                + " only to downloads from the S3 bucket");
      }
    }
    for (String field : List.of("httpProxy", "httpsProxy")) {
      JsonNode url = ignition.path("proxy").path(field);
      if (url.isTextual() && !url.asText().matches("https?://\\S+")) {
        problems.forbidden(path + ".ignition.proxy." + field, "must be an http or https URL");
      }
    }
    JsonNode authorities = ignition.at("/tls/certificateAuthorities");
    for (int i = 0; i < authorities.size(); i++) {
      if (!authorities.get(i).asText().matches("(https?|tftp|s3|arn|gs|data):\\S+")) {
        problems.forbidden(
            path + ".ignition.tls.certificateAuthorities[" + i + "]",
            "must be a URL with the scheme http, https, tftp, s3, arn, gs or data");
      }
    }
  }
}
