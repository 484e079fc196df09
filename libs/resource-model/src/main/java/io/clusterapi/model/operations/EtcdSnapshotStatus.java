package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Size;

/**
 * What the snapshot holds. The phase Ready means that the stored file was read back and verified.
 * The condition Ready also needs it to be readable now.
 */
public class EtcdSnapshotStatus extends ProgressStatus {
  public static final String PENDING = "Pending";
  public static final String RUNNING = "Running";
  public static final String READY = "Ready";
  public static final String FAILED = "Failed";

  @JsonPropertyDescription(
      "Progress of the snapshot. Ready and Failed are final; the Ready condition shows whether the"
          + " snapshot is still readable.")
  @OneOf({PENDING, RUNNING, READY, FAILED})
  public String phase;

  @JsonPropertyDescription("ID in the store, by which spec.storedID imports the snapshot.")
  @Size(min = 1, max = 253)
  public String id;

  @JsonPropertyDescription("ID of the key that encrypted it. See status.keyIDs of the store.")
  @Size(min = 1, max = 63)
  public String keyID;

  @JsonPropertyDescription("Version of the etcd member from which the snapshot was taken.")
  @Size(max = 63)
  public String etcdVersion;

  @JsonPropertyDescription(
      "Whether etcd had an active alarm. Such a snapshot is stored, but cannot be restored.")
  public Boolean holdsAlarm;

  @JsonPropertyDescription("The metadata.uid of the Cluster when the snapshot was taken.")
  @Size(min = 1, max = 63)
  public String clusterUID;

  @JsonPropertyDescription("When the snapshot was taken.")
  @Format("date-time")
  public String takenAt;

  @JsonPropertyDescription("etcd's revision in the snapshot.")
  public Long revision;

  @JsonPropertyDescription("Size of the snapshot before compression.")
  public Long sizeBytes;

  @JsonPropertyDescription("SHA-256 of the decrypted file, in hexadecimal.")
  @Size(min = 64, max = 64)
  public String sha256;

  @JsonPropertyDescription("Version of the control plane when the snapshot was taken.")
  @Size(min = 1, max = 253)
  public String kubernetesVersion;

  @JsonPropertyDescription("Name of the file in the store.")
  @Size(min = 1, max = 1024)
  public String path;
}
