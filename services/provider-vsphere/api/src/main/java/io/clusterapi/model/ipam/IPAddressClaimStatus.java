package io.clusterapi.model.ipam;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Observed state of a claim. */
@MinProperties(1)
public class IPAddressClaimStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("The IPAddress that the claim has got.")
  public NameReference addressRef;

  @JsonPropertyDescription(
      "Status fields for clients of v1beta1; they will be removed with that version.")
  public Deprecated deprecated;

  /** Status fields of older versions. */
  public static class Deprecated {
    @JsonPropertyDescription("Status in the form of v1beta1.")
    public V1Beta1 v1beta1;
  }

  /** Status in the form of v1beta1. */
  public static class V1Beta1 {
    @JsonPropertyDescription("Conditions of the object, one for each type.")
    public List<V1Beta1Condition> conditions;
  }
}
