package io.clusterapi.model.admission.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Names;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Selectors;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.model.schema.FieldError;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A policy needs stages that Clusters can reach, and controls that mean something. */
public final class RolloutPolicyRules implements Rules {
  private static final Pattern PERCENT = Pattern.compile("(100|[1-9][0-9]?)%");
  private static final Pattern AMI_ID = Pattern.compile("ami-[0-9a-f]{8,17}");
  private static final Pattern RELEASED = Pattern.compile("([a-z0-9-]+/)?[a-z0-9.-]+(=[\\w.-]+)");
  private static final Pattern SKIPPED = Pattern.compile(RELEASED.pattern() + "?");

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    Set<String> names = new LinkedHashSet<>();
    JsonNode stages = Trees.at(object, "spec.stages");
    for (int i = 0; i < stages.size(); i++) {
      String path = "spec.stages[" + i + "]";
      String name = stages.path(i).path("name").asText();
      Names.dnsLabel(name).ifPresent(why -> problems.invalid(path + ".name", name, why));
      if (!names.add(name)) {
        problems.invalid(path + ".name", name, "must be unique: an earlier stage has this name");
      }
      checkStage(stages.path(i), path, i == stages.size() - 1, problems);
    }
    checkGates(Trees.at(object, "spec.gates"), problems);
    OperationFields.checkDuration(
        object, "spec.progressDeadline", Duration.ofSeconds(10), problems);
    checkMaxAge(Trees.text(object, "spec.maxMachineAge"), problems);
    checkImages(Trees.at(object, "spec.images"), problems);
    for (var annotation : Trees.at(object, "metadata.annotations").properties()) {
      JsonNode stored =
          existing
              .map(old -> Trees.at(old, "metadata.annotations").get(annotation.getKey()))
              .orElse(null);
      // An old approval must not keep Git from renaming its stage.
      if (!annotation.getValue().equals(stored)) {
        checkControl(annotation.getKey(), annotation.getValue(), problems);
        existing.ifPresent(
            old -> checkApproval(annotation.getKey(), annotation.getValue(), old, problems));
      }
    }
  }

  private static void checkStage(JsonNode stage, String path, boolean last, Problems problems) {
    Selectors.check(stage.path("clusterSelector"), path + ".clusterSelector", problems);
    if (!last && Selectors.isEmpty(stage.path("clusterSelector"))) {
      problems.forbidden(
          path + ".clusterSelector",
          "selects all Clusters and leaves none for later stages: add a label to this selector, or"
              + " put this stage last");
    }
    JsonNode limit = stage.path("maxConcurrent");
    boolean valid =
        limit.isNumber()
            ? limit.asLong() >= 1 && limit.asLong() <= Rollouts.MAX_CONCURRENT
            : PERCENT.matcher(limit.asText()).matches();
    if (!limit.isMissingNode() && !valid) {
      problems.invalid(
          path + ".maxConcurrent",
          limit,
          "must be a number from 1 to " + Rollouts.MAX_CONCURRENT + ", or from 1% to 100%");
    }
    OperationFields.checkDuration(
        stage.path("soak").asText(), path + ".soak", Duration.ZERO, problems);
  }

  private static void checkMaxAge(String age, Problems problems) {
    if (!age.isEmpty()
        && Durations.parse(age)
            .map(Duration::ofSeconds)
            .filter(time -> time.toDays() >= 1 && time.toDays() <= 3650)
            .isEmpty()) {
      problems.invalid(
          "spec.maxMachineAge",
          age,
          "must be a duration from 1d to 3650d, such as 30d. The unit m means minutes");
    }
  }

  private static void checkImages(JsonNode images, Problems problems) {
    JsonNode skip = images.path("skip");
    if (!images.path("pin").asBoolean()) {
      if (images.path("hold").asBoolean()) {
        problems.forbidden(
            "spec.images.hold", "applies only to pinned images: set spec.images.pin to true");
      }
      if (!skip.isEmpty()) {
        problems.forbidden(
            "spec.images.skip", "applies only to pinned images: set spec.images.pin to true");
      }
    }
    for (int i = 0; i < skip.size(); i++) {
      String name = skip.path(i).asText();
      if (name.isBlank()
          || name.length() > 255
          || name.contains("*")
          || AMI_ID.matcher(name).matches()) {
        problems.invalid(
            "spec.images.skip[" + i + "]",
            name,
            "must be the name of one image, as in status.images, and not an AMI ID or a pattern");
      }
    }
  }

  private static void checkGates(JsonNode gates, Problems problems) {
    Set<String> types = new HashSet<>();
    for (int i = 0; i < gates.size(); i++) {
      String path = "spec.gates[" + i + "]";
      String type = gates.path(i).path("type").asText();
      if (!types.add(type)) {
        problems.invalid(path + ".type", type, "must be unique: an earlier gate has this type");
      }
    }
  }

  private static void checkControl(String key, JsonNode value, Problems problems) {
    if (key.equals(RolloutControls.PAUSED) && !value.asText().matches("true|false")) {
      problems.add(FieldError.notSupported(pathOf(key), value, List.of("true", "false")));
    } else if (key.equals(RolloutControls.SKIP)) {
      checkClusters(key, value, SKIPPED, "[NAMESPACE/]NAME[=CHANGE]", problems);
    } else if (key.equals(RolloutControls.RELEASE_NOW)) {
      checkClusters(key, value, RELEASED, "[NAMESPACE/]NAME=CHANGE", problems);
    }
  }

  private static void checkClusters(
      String key, JsonNode value, Pattern pattern, String form, Problems problems) {
    for (String entry : value.asText().split(",", -1)) {
      if (!entry.isBlank() && !pattern.matcher(entry.strip()).matches()) {
        problems.invalid(
            pathOf(key), entry, "must list Clusters as " + form + ", separated by commas");
      }
    }
  }

  /** Only warns, since a manifest with an old approval must stay valid. */
  private static void checkApproval(
      String key, JsonNode value, ObjectNode stored, Problems problems) {
    if (!key.startsWith(RolloutControls.APPROVE)) {
      return;
    }
    for (JsonNode stage : Trees.at(stored, "status.stages")) {
      if (key.equals(RolloutControls.APPROVE + stage.path("name").asText())
          && value.equals(stage.path("changeToApprove"))) {
        return;
      }
    }
    problems.warn(
        pathOf(key)
            + " does not approve any change: the annotation's key must end with the name of a stage,"
            + " and its value must be that stage's changeToApprove in status.stages");
  }

  private static String pathOf(String annotation) {
    return "metadata.annotations[" + annotation + "]";
  }
}
