package io.clusterapi.model.runtime;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** The result of an extension's discovery. */
@MinProperties(1)
public class ExtensionConfigStatus {
  public static final int MAX_HANDLERS = 512;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("The handlers that the last successful discovery listed.")
  @Size(max = MAX_HANDLERS)
  @ListMap("name")
  public List<Handler> handlers;

  public static class Handler {
    @JsonPropertyDescription("Name of the handler, as HANDLER.EXTENSIONCONFIG.")
    @Required
    @Size(min = 1, max = 512)
    public String name;

    @JsonPropertyDescription("The hook that the handler implements.")
    @Required
    public RequestHook requestHook;

    @JsonPropertyDescription("Timeout of a call, in seconds.")
    @Min(1)
    public Integer timeoutSeconds;

    @JsonPropertyDescription(
        "With Ignore, a call that gets no response is ignored. A Failure response is never"
            + " ignored.")
    @OneOf({"Ignore", "Fail"})
    public String failurePolicy;
  }

  public static class RequestHook {
    @JsonPropertyDescription("Group and version of the hook.")
    @Required
    @Size(min = 1, max = 512)
    public String apiVersion;

    @JsonPropertyDescription("Name of the hook.")
    @Required
    @Size(min = 1, max = 256)
    public String hook;
  }
}
