package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Where snapshots are kept, and the keys that encrypt them. */
public class SnapshotStoreSpec {
  @JsonPropertyDescription("An S3-compatible bucket. Mutually exclusive with folder.")
  public S3 s3;

  @JsonPropertyDescription(
      "A directory under the management plane's snapshot root directory. Mutually exclusive with"
          + " s3.")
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
        "Region for signing requests. Defaults to the region in an Amazon endpoint's host name, or"
            + " else us-east-1.")
    @Size(min = 1, max = 63)
    @Pattern(REGION)
    public String region;

    @JsonPropertyDescription("Name of the bucket, which must exist.")
    @Required
    @Size(min = 3, max = 63)
    public String bucket;

    @JsonPropertyDescription("Key prefix in the bucket, such as backups/etcd. Default none.")
    @Size(min = 1, max = 253)
    @Pattern(PREFIX)
    public String prefix;

    @JsonPropertyDescription(
        "CA certificates of the server, as PEM. Defaults to the Java trust store.")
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
    @JsonPropertyDescription("Name of the directory.")
    @Required
    @Size(min = 1, max = 63)
    public String name;
  }

  public static class Encryption {
    @JsonPropertyDescription(
        "Secret whose entry \"keys\" has one encryption key per line. The first key encrypts new"
            + " snapshots; all keys can decrypt.")
    @Required
    @Size(min = 1, max = 253)
    public String secretName;
  }
}
