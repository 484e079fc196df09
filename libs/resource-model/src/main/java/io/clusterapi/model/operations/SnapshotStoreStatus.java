package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Whether the store can be used. */
public class SnapshotStoreStatus extends ProgressStatus {
  /** The type of a condition that exists only while it is False. */
  public static final String RESTORABLE = "Restorable";

  public static final int MOST_KEYS = 1000;

  @JsonPropertyDescription("Short description of the bucket or directory.")
  @Size(min = 1, max = 1024)
  public String location;

  @JsonPropertyDescription("IDs of the keys in the Secret of spec.encryption, line by line.")
  @Size(min = 1, max = MOST_KEYS)
  public List<String> keyIDs;
}
