package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Where snapshots are kept, and the keys that encrypt them. */
public class SnapshotStoreSpec {
  @JsonPropertyDescription("An S3-compatible bucket, in place of folder.")
  public S3 s3;

  @JsonPropertyDescription("A folder below the operator's root for snapshots, in place of s3.")
  public Folder folder;

  @JsonPropertyDescription("How snapshots are encrypted.")
  @Required
  public Encryption encryption;

  public static class S3 {
    public static final String REGION = "^[-A-Za-z0-9_]+$";
    public static final String PREFIX =
        "^[A-Za-z0-9][-A-Za-z0-9_.]*(/[A-Za-z0-9][-A-Za-z0-9_.]*)*$";

    @JsonPropertyDescription("URL of the server, such as https://s3.eu-west-1.amazonaws.com.")
    @Required
    @Size(min = 1, max = 512)
    public String endpoint;

    @JsonPropertyDescription(
        "Region for signatures. Default: that in the name of an endpoint of Amazon, else us-east-1.")
    @Size(min = 1, max = 63)
    @Pattern(REGION)
    public String region;

    @JsonPropertyDescription("Name of the bucket, which must exist.")
    @Required
    @Size(min = 3, max = 63)
    public String bucket;

    @JsonPropertyDescription("Folder in the bucket, such as backups/etcd. Default none.")
    @Size(min = 1, max = 253)
    @Pattern(PREFIX)
    public String prefix;

    @JsonPropertyDescription(
        "The server's authorities as PEM text. Default: those that Java trusts.")
    @Size(min = 1, max = 65536)
    public String caBundle;

    @JsonPropertyDescription("Puts the bucket into the URL's path, not into its host name.")
    public Boolean pathStyle;

    @JsonPropertyDescription("The Secret with accessKeyID and secretAccessKey, in this namespace.")
    @Required
    @Size(min = 1, max = 253)
    public String secretName;
  }

  public static class Folder {
    @JsonPropertyDescription("Name of the folder.")
    @Required
    @Size(min = 1, max = 63)
    public String name;
  }

  public static class Encryption {
    @JsonPropertyDescription(
        "The Secret whose entry keys has a key on each line. The first encrypts; all decrypt.")
    @Required
    @Size(min = 1, max = 253)
    public String secretName;
  }
}
