package io.clusterapi.model.infrastructure.azure.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.NewValues;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.schema.FieldError;
import java.util.List;
import java.util.Optional;

/** Rules for Windows hosts, and for upstream's annotations that choose their default image. */
public final class WindowsRules {
  public static final String WINDOWS = "Windows";

  /** The annotation with the release of Windows Server, such as {@code windows-2022}. */
  public static final String SERVER = "windowsServerVersion";

  private static final String RUNTIME = "runtime";
  private static final String ANNOTATIONS = "metadata.annotations.";

  private WindowsRules() {}

  private static boolean isWindows(JsonNode host) {
    return Trees.text(host, "osDisk.osType").equals(WINDOWS);
  }

  /**
   * The annotations for which no default image exists.
   *
   * @param holder the path of the object that has the annotations: empty, or with a final dot
   * @param spec the path of the host's settings below the holder
   */
  public static List<FieldError> refusals(JsonNode object, String holder, String spec) {
    Problems problems = new Problems();
    if (usesDefaultImage(Trees.at(object, holder + spec))) {
      String otherwise = ", or specify an image in " + holder + spec + ".image";
      String runtime = holder + ANNOTATIONS + RUNTIME;
      if (!Trees.text(object, runtime).matches("(containerd)?")) {
        problems.invalid(runtime, Trees.at(object, runtime), "use containerd" + otherwise);
      }
      String server = holder + ANNOTATIONS + SERVER;
      if (!Trees.text(object, server).matches("(windows-\\d{4})?")) {
        problems.invalid(
            server, Trees.at(object, server), "use a release such as windows-2022" + otherwise);
      }
    }
    return problems.errors();
  }

  private static boolean usesDefaultImage(JsonNode host) {
    return isWindows(host) && !host.has("image");
  }

  static void check(
      ObjectNode object,
      Optional<ObjectNode> existing,
      String holder,
      String spec,
      Problems problems) {
    NewValues.refuse(object, existing, one -> refusals(one, holder, spec), problems);
    JsonNode host = Trees.at(object, holder + spec);
    if (isWindows(host) && !Trees.text(host, "sshPublicKey").isEmpty()) {
      problems.warn(
          holder
              + spec
              + ".sshPublicKey has no effect on Windows: add the key to the users field of the"
              + " KubeadmConfig");
    }
    String outer = Trees.text(object, ANNOTATIONS + SERVER);
    if (usesDefaultImage(host)
        && !outer.isEmpty()
        && !outer.equals(Trees.text(object, holder + ANNOTATIONS + SERVER))) {
      problems.warn(
          "%s has no effect on machines: move the annotation to %smetadata.annotations"
              .formatted(ANNOTATIONS + SERVER, holder));
    }
  }

  /** Stages and windows hold only the spec of a pool, so a new annotation would roll it at once. */
  static void keepServer(ObjectNode pool, ObjectNode old, Problems problems) {
    String path = ANNOTATIONS + SERVER;
    if (isWindows(Trees.at(old, "spec.template"))
        && !Trees.text(old, "spec.providerID").isEmpty()
        && !Trees.text(pool, path).equals(Trees.text(old, path))) {
      problems.invalid(
          path,
          Trees.text(pool, path),
          "cannot be changed once the scale set exists: restore the annotation's previous value."
              + " To use another image, specify it in spec.template.image");
    }
  }
}
