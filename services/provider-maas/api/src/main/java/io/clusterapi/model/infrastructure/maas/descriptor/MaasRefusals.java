package io.clusterapi.model.infrastructure.maas.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.schema.FieldError;
import java.util.List;

/**
 * The values that the provider does not support. The API refuses them. The provider asks too, since
 * earlier releases stored such objects. Each method takes a spec and its path in the object.
 */
public final class MaasRefusals {
  private MaasRefusals() {}

  public static List<FieldError> ofCluster(JsonNode spec, String path) {
    return spec.at("/lxdConfig/enabled").asBoolean()
        ? List.of(
            FieldError.forbidden(
                path + ".lxdConfig.enabled",
                "using control plane machines as LXD virtual machine hosts is not supported: leave this field out"))
        : List.of();
  }

  public static List<FieldError> ofMachine(JsonNode spec, String path) {
    Problems problems = new Problems();
    String detail =
        "virtual machines on LXD hosts are not supported: leave this field out in a new template";
    if (spec.at("/lxd/enabled").asBoolean()) {
      problems.forbidden(path + ".lxd.enabled", detail);
    }
    if (!Trees.text(spec, "parent").isEmpty()) {
      problems.forbidden(path + ".parent", detail);
    }
    if (spec.hasNonNull("staticIP")) {
      problems.forbidden(path + ".staticIP", detail);
    }
    return problems.errors();
  }
}
