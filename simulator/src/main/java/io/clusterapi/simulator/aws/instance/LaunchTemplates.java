package io.clusterapi.simulator.aws.instance;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Describing;
import io.clusterapi.simulator.aws.call.Filters;
import io.clusterapi.simulator.aws.call.Ids;
import io.clusterapi.simulator.aws.call.Parameters;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.aws.call.Tags;
import io.clusterapi.simulator.cloud.Resource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Launch templates and their versions. As in EC2, their contents are checked only when an instance
 * is launched. Descriptions leave the contents out.
 */
public final class LaunchTemplates {
  private static final ResourceType TYPE = ResourceType.LAUNCH_TEMPLATE;
  private static final int USER_DATA_LIMIT = 16 * 1024;

  public void addTo(Actions actions) {
    actions
        .write("CreateLaunchTemplate", this::create)
        .write("CreateLaunchTemplateVersion", this::createVersion)
        .read(
            "DescribeLaunchTemplates",
            Describing.of(
                TYPE,
                "LaunchTemplateId",
                "launchTemplates",
                Filters.of("launch-template-name", "launchTemplateName")))
        .read("DescribeLaunchTemplateVersions", this::describeVersions)
        .write("DeleteLaunchTemplateVersions", this::deleteVersions)
        .write("DeleteLaunchTemplate", this::delete);
  }

  /**
   * The parameters of RunInstances that a version holds.
   *
   * @param version a number, $Latest or $Default
   */
  public static Optional<Map<String, String>> contents(Resource template, String version) {
    JsonNode found = template.hidden().path("versions").path(number(template, version));
    Map<String, String> contents = new TreeMap<>();
    found
        .path("data")
        .properties()
        .forEach(entry -> contents.put(entry.getKey(), entry.getValue().asText()));
    return found.isMissingNode() ? Optional.empty() : Optional.of(contents);
  }

  static String number(Resource template, String version) {
    return switch (version) {
      case "$Latest" -> template.text("latestVersionNumber");
      case "$Default" -> template.text("defaultVersionNumber");
      default -> version;
    };
  }

  private ObjectNode create(Call call) {
    String name = call.parameters().require("LaunchTemplateName");
    if (!name.matches("[a-zA-Z0-9().\\-/_]{3,128}")) {
      throw new AwsError(
          "InvalidLaunchTemplateName.MalformedException",
          "A launch template name must be between 3 and 128 characters, and may contain letters, numbers, and the following characters: - ( ) . / _.");
    }
    if (!call.mentioning(TYPE, name, other -> other.text("launchTemplateName").equals(name))
        .isEmpty()) {
      throw new AwsError(
          "InvalidLaunchTemplateName.AlreadyExistsException",
          "Launch template name already in use.");
    }
    ObjectNode first = version(call);
    Map<String, String> tags = Tags.specified(call, TYPE);
    String id = Ids.next(TYPE.prefix());
    ObjectNode shown =
        object(
            "launchTemplateId",
            id,
            "launchTemplateName",
            name,
            "createTime",
            call.now().toString(),
            "defaultVersionNumber",
            1,
            "latestVersionNumber",
            1,
            "tagSet",
            Tags.set(tags));
    Resource template = Records.create(call, TYPE, id, name, shown, tags, "");
    call.transaction()
        .put(template.withHidden(hidden -> hidden.set("versions", object("1", first))));
    return object("launchTemplate", shown);
  }

  private static ObjectNode version(Call call) {
    Parameters given = call.parameters().group("LaunchTemplateData");
    if (given.values().isEmpty()) {
      throw AwsError.missing("LaunchTemplateData");
    }
    if (Base64.getMimeDecoder().decode(given.get("UserData", "")).length > USER_DATA_LIMIT) {
      throw new AwsError("InvalidUserData.Malformed", "User data is limited to 16384 bytes.");
    }
    ObjectNode data = object();
    given.values().forEach(data::put);
    return object(
        "description",
        call.parameters().get("VersionDescription", ""),
        "created",
        call.now().toString(),
        "data",
        data);
  }

  private ObjectNode createVersion(Call call) {
    Resource template = call.named(TYPE, "LaunchTemplateId");
    int number = template.shown().path("latestVersionNumber").asInt() + 1;
    ObjectNode version = version(call);
    Resource next =
        call.transaction()
            .put(
                template
                    .with(shown -> shown.put("latestVersionNumber", number))
                    .withHidden(hidden ->
                        hidden
                            .withObjectProperty("versions")
                            .set(Integer.toString(number), version)));
    return object("launchTemplateVersion", document(next, Integer.toString(number)));
  }

  private ObjectNode describeVersions(Call call) {
    Resource template = call.named(TYPE, "LaunchTemplateId");
    ArrayNode versions = array();
    template
        .hidden()
        .path("versions")
        .properties()
        .forEach(version -> versions.insert(0, document(template, version.getKey())));
    return object("launchTemplateVersionSet", versions);
  }

  private static ObjectNode document(Resource template, String number) {
    JsonNode version = template.hidden().path("versions").path(number);
    return object(
        "launchTemplateId",
        template.id(),
        "launchTemplateName",
        template.text("launchTemplateName"),
        "versionNumber",
        number,
        "versionDescription",
        version.path("description"),
        "createTime",
        version.path("created"),
        "defaultVersion",
        number.equals(template.text("defaultVersionNumber")));
  }

  private ObjectNode deleteVersions(Call call) {
    Resource template = call.named(TYPE, "LaunchTemplateId");
    List<String> numbers = call.parameters().list("LaunchTemplateVersion");
    if (numbers.contains(template.text("defaultVersionNumber"))) {
      throw new AwsError(
          "OperationNotPermitted", "The default version of a launch template cannot be deleted.");
    }
    ArrayNode deleted = array();
    ArrayNode missing = array();
    for (String number : numbers) {
      ObjectNode item = object("launchTemplateId", template.id(), "versionNumber", number);
      if (template.hidden().path("versions").has(number)) {
        deleted.add(item);
      } else {
        missing.add(item.set("responseError", object("code", "launchTemplateVersionDoesNotExist")));
      }
    }
    call.transaction()
        .put(template.withHidden(hidden -> hidden.withObjectProperty("versions").remove(numbers)));
    return object(
        "successfullyDeletedLaunchTemplateVersionSet",
        deleted,
        "unsuccessfullyDeletedLaunchTemplateVersionSet",
        missing);
  }

  private ObjectNode delete(Call call) {
    Resource template = call.named(TYPE, "LaunchTemplateId");
    Records.delete(call, TYPE, template);
    return object("launchTemplate", template.shown());
  }
}
