package io.clusterapi.model.infrastructure.vsphere.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.schema.FieldError;
import java.util.List;

/**
 * The values that the provider does not support. The API refuses them. The provider asks too, since
 * earlier releases stored such objects.
 */
public final class VSphereRefusals {
  /** Upstream's controller writes this field, so the API only warns. */
  public static final Diagnosis MODULES =
      Diagnosis.at("spec.clusterModules", "cluster modules are not supported")
          .fix("leave them out");

  /** Another controller may write this field later, so the API only warns. */
  public static final Diagnosis NO_ENDPOINT =
      Diagnosis.at(
          "spec.controlPlaneEndpoint.host",
          "no address is set, and the provider does not create a load balancer on vSphere: you"
              + " must set this field to the address at which kube-vip or your load balancer serves the"
              + " Kubernetes API");

  private static final String UNSUPPORTED = "not supported: leave this field out in a new template";

  private VSphereRefusals() {}

  /** The refusals of the spec of a VSphereMachine, which is at this path of its object. */
  public static List<FieldError> ofMachine(JsonNode spec, String path) {
    Problems problems = new Problems();
    for (String field : List.of("cryptoKeyID", "cryptoProfile")) {
      if (!Trees.text(spec, field).isEmpty()) {
        problems.forbidden(path + "." + field, UNSUPPORTED);
      }
    }
    if (Trees.text(spec, "os").equalsIgnoreCase("Windows")) {
      problems.forbidden(path + ".os", "Windows is " + UNSUPPORTED);
    }
    return problems.errors();
  }
}
