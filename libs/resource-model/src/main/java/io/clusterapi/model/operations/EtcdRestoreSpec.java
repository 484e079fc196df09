package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Which Cluster goes back to which snapshot. Only {@link #useDeclaredSpec} can be changed. */
public class EtcdRestoreSpec {
  /** The check of the machine template, the image and the credentials. */
  public static final String CLOUD = "cloud";

  /** The check that etcd's image can restore a snapshot. */
  public static final String ETCDUTL = "etcdutl";

  @JsonPropertyDescription("Name of the Cluster, in this namespace.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription(
      "The Cluster's metadata.uid. It spares a later Cluster of the same name.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterUID;

  @JsonPropertyDescription("Name of an EtcdSnapshot of this Cluster.")
  @Required
  @Size(min = 1, max = 253)
  public String snapshotName;

  @JsonPropertyDescription(
      "The Kubernetes version to boot. The restore waits until the control plane's spec has it, and then boots that spec in spite of any hold.")
  @Size(min = 1, max = 256)
  public String version;

  @JsonPropertyDescription(
      "Boots the control plane's declared spec, and follows its edits. Default: the spec that last gave a working Machine. Only this field can be changed later.")
  public Boolean useDeclaredSpec;

  @JsonPropertyDescription(
      "Must be true: all control-plane Machines are deleted, and data newer than the snapshot is lost.")
  @Required
  public Boolean destroyControlPlane;

  @JsonPropertyDescription(
      "Lets a lost Secret come back with the snapshot's key, although a rotation has retired that key.")
  public Boolean allowRetiredKeys;

  @JsonPropertyDescription(
      "The UID of the lost Cluster whose snapshot this is. This Cluster takes its data and its keys, and gets new workers.")
  @Size(min = 1, max = 63)
  public String originalClusterUID;

  @JsonPropertyDescription(
      "HOST:PORT of the lost Cluster's API, which must be silent. Snapshots of release 0.4 need it.")
  @Size(min = 3, max = 261)
  @Pattern("^([A-Za-z0-9][-A-Za-z0-9.]*|\\[[0-9A-Fa-f:.]+\\]):[0-9]{1,5}$")
  public String originalEndpoint;

  @JsonPropertyDescription(
      "Checks to leave out. cloud: the provider is not asked about template, image and credentials."
          + " etcdutl: the new host has that program, so etcd's image need not have it.")
  @Size(max = 2)
  public List<@OneOf({CLOUD, ETCDUTL}) String> waive;
}
