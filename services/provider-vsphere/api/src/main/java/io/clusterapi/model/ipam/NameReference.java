package io.clusterapi.model.ipam;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Names an object of the same namespace. */
public class NameReference {
  @JsonPropertyDescription("Name of the object.")
  @Required
  @Size(min = 1, max = 253)
  public String name;

  public static NameReference to(String name) {
    NameReference reference = new NameReference();
    reference.name = name;
    return reference;
  }
}
