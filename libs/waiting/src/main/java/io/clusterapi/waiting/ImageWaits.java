package io.clusterapi.waiting;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.conditions.Fault;
import java.util.Optional;
import java.util.regex.Pattern;

/** Machines whose image has another Kubernetes version than they declare. */
final class ImageWaits {
  /** As image-builder names its images. */
  private static final Pattern MINOR_IN_NAME = Pattern.compile("kube-(v1\\.\\d+\\.)");

  private ImageWaits() {}

  /** A Node shows the version. Before it joins, only the image's name can. */
  static Optional<Wait> find(
      ObjectNode machine, Optional<ObjectNode> host, String who, Facts facts) {
    Optional<String> image =
        host.flatMap(found ->
            ProviderCatalog.findPinnedImage(found)
                .map(path -> ProviderCatalog.machineSpec(found).at(path).asText()));
    String declared = machine.at("/spec/version").asText();
    Wait wait =
        Wait.of(
                Cause.ImageMismatch,
                "The image %sof %s has a different Kubernetes version than the Machine's spec.version"
                    .formatted(image.map(name -> name + " ").orElse(""), who))
            .about(machine)
            .fix(Fix.ChooseImage, facts.editSourceOf(machine), declared);
    Reported fault = Reported.of(machine, Fault.TYPE);
    if (fault.cause() == Cause.ImageMismatch) {
      return Optional.of(wait.because(fault));
    }
    return image
        .filter(_ -> !declared.isEmpty() && !machine.path("status").has("nodeRef"))
        .map(MINOR_IN_NAME::matcher)
        .filter(name -> name.find() && !declared.startsWith(name.group(1)))
        .map(_ ->
            wait.detail(
                    "The Machine's Node has not joined, and the image name indicates a different minor"
                        + " version than the Machine's spec.version")
                .since(Facts.created(machine)));
  }
}
