package io.clusterapi.simulator.aws.storage;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Inventory;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.aws.call.Tags;
import io.clusterapi.simulator.cloud.Resource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Parameter Store of Systems Manager in its standard tier, as far as bootstrap data needs it.
 */
public final class ParameterStore {
  private static final int LIMIT = 4096;
  private static final Pattern EKS_IMAGE =
      Pattern.compile(
          "/aws/service/eks/optimized-ami/([^/]+)/amazon-linux-2023/([^/]+)/([^/]+)/recommended/image_id");

  public void addTo(Actions actions) {
    actions
        .write("PutParameter", this::put)
        .write("DeleteParameter", this::delete)
        .read("GetParameter", this::get);
  }

  /** Only the public parameters that name the images of EKS can be read. */
  private ObjectNode get(Call call) {
    String name = call.json().path("Name").asText();
    return Optional.of(EKS_IMAGE.matcher(name))
        .filter(Matcher::matches)
        .flatMap(
            path -> Inventory.eksImage(call.region(), path.group(1), path.group(2), path.group(3)))
        .map(image ->
            object("Parameter", object("Name", name, "Type", "String", "Value", image.id())))
        .orElseThrow(() -> ResourceType.PARAMETER.notFound(name));
  }

  private ObjectNode put(Call call) {
    String name = call.json().path("Name").asText();
    String value = call.json().path("Value").asText();
    boolean overwrite = call.json().path("Overwrite").asBoolean();
    Map<String, String> tags = new LinkedHashMap<>();
    call.json()
        .path("Tags")
        .forEach(tag -> tags.put(tag.path("Key").asText(), tag.path("Value").asText()));
    Tags.check(tags, "ValidationException");
    if (!name.matches("[\\w.-]+|(/[\\w.-]+){1,15}") || name.matches("(?i)/?(aws|ssm).*")) {
      throw invalid("The parameter name is reserved, or it is not a full path: " + name);
    }
    if (value.isEmpty() || value.length() > LIMIT) {
      throw invalid("A parameter of the standard tier has from 1 to " + LIMIT + " characters.");
    }
    if (overwrite && !tags.isEmpty()) {
      throw invalid("Tags and Overwrite cannot be used together.");
    }
    Optional<Resource> present = call.find(ResourceType.PARAMETER, name);
    if (present.isPresent() && !overwrite) {
      throw new AwsError("ParameterAlreadyExists", "The parameter already exists.");
    }
    Resource parameter = present.orElseGet(() -> create(call, name, tags));
    int version = parameter.shown().path("Version").asInt() + 1;
    call.transaction()
        .put(
            parameter
                .with(shown -> shown.put("Version", version))
                .withHidden(hidden -> hidden.put("Value", value)));
    return object("Version", version, "Tier", "Standard");
  }

  private static Resource create(Call call, String name, Map<String, String> tags) {
    return Records.create(call, ResourceType.PARAMETER, name, name, object("Name", name), tags, "")
        .withHidden(hidden -> hidden.put("name", name).set("tags", Tags.set(tags)));
  }

  private ObjectNode delete(Call call) {
    String name = call.json().path("Name").asText();
    Resource parameter =
        call.find(ResourceType.PARAMETER, name)
            .orElseThrow(() -> ResourceType.PARAMETER.notFound(name));
    Records.delete(call, ResourceType.PARAMETER, parameter);
    return object();
  }

  private static AwsError invalid(String message) {
    return new AwsError("ValidationException", message);
  }
}
