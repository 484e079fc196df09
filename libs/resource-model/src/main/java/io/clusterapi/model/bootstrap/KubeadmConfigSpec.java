package io.clusterapi.model.bootstrap;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.MinProperties;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** Content of the bootstrap data of a Machine. */
@MinProperties(1)
public class KubeadmConfigSpec {
  @JsonPropertyDescription("Settings shared by all control plane nodes.")
  public ClusterConfiguration clusterConfiguration;

  @JsonPropertyDescription("Settings of the first control plane node.")
  public InitConfiguration initConfiguration;

  @JsonPropertyDescription("Settings of each node that joins after the first.")
  public JoinConfiguration joinConfiguration;

  @JsonPropertyDescription("Files to write before kubeadm runs; a path may appear once.")
  @Size(min = 1, max = 200)
  public List<File> files;

  @JsonPropertyDescription("Partitions and file systems to create.")
  public DiskSetup diskSetup;

  @JsonPropertyDescription("Mounts, each a list in the order of fstab.")
  @Size(min = 1, max = 100)
  public List<@Size(min = 1, max = 100) List<@Size(min = 1, max = 512) String>> mounts;

  @JsonPropertyDescription("Commands that run very early in each boot.")
  @Size(min = 1, max = 1000)
  public List<@Size(min = 1, max = 10240) String> bootCommands;

  @JsonPropertyDescription("Commands that run before kubeadm.")
  @Size(min = 1, max = 1000)
  public List<@Size(min = 1, max = 10240) String> preKubeadmCommands;

  @JsonPropertyDescription("Commands that run after kubeadm.")
  @Size(min = 1, max = 1000)
  public List<@Size(min = 1, max = 10240) String> postKubeadmCommands;

  @JsonPropertyDescription("Users to create.")
  @Size(min = 1, max = 100)
  public List<User> users;

  @JsonPropertyDescription("Time synchronization (NTP) of the node.")
  public NTP ntp;

  @JsonPropertyDescription("Format of the bootstrap data. Default cloud-config.")
  @OneOf({"cloud-config", "ignition"})
  public String format;

  @JsonPropertyDescription("Log level of kubeadm.")
  public Integer verbosity;

  @JsonPropertyDescription("Settings for the format ignition.")
  public IgnitionSpec ignition;

  @MinProperties(1)
  public static class IgnitionSpec {
    @JsonPropertyDescription(
        "Version of the Ignition config. Default 2.3; Fedora CoreOS needs 3.0 or later. This field"
            + " does not exist in upstream Cluster API.")
    @OneOf({"2.3", "3.0", "3.1", "3.2", "3.3", "3.4"})
    public String version;

    @JsonPropertyDescription("Settings in the format of Container Linux Config.")
    public ContainerLinuxConfig containerLinuxConfig;
  }

  @MinProperties(1)
  public static class ContainerLinuxConfig {
    @JsonPropertyDescription(
        "Container Linux Config, as YAML, that is appended to the generated config.")
    @Size(min = 1, max = 32768)
    public String additionalConfig;

    @JsonPropertyDescription("Whether warnings are errors.")
    public Boolean strict;
  }

  public static class File {
    @JsonPropertyDescription("Absolute path.")
    @Required
    @Size(min = 1, max = 512)
    public String path;

    @JsonPropertyDescription("Owner, user:group.")
    @Size(min = 1, max = 256)
    public String owner;

    @JsonPropertyDescription("Mode in octal, such as 0640.")
    @Size(min = 1, max = 16)
    public String permissions;

    @JsonPropertyDescription("Encoding of the content.")
    @OneOf({"base64", "gzip", "gzip+base64"})
    public String encoding;

    @JsonPropertyDescription("Whether the content is appended to an existing file.")
    public Boolean append;

    @JsonPropertyDescription(
        "Whether cloud-init writes the file in its final stage: after it has mounted disks and"
            + " created users, and before preKubeadmCommands. Not supported with Ignition.")
    public Boolean defer;

    @JsonPropertyDescription("Content of the file.")
    @Size(min = 1, max = 10240)
    public String content;

    @JsonPropertyDescription("Source of the content; mutually exclusive with content.")
    public FileSource contentFrom;

    @JsonPropertyDescription(
        "Raw, or Template for a Go template with the variable .controlPlane.version.")
    @OneOf({"Raw", "Template"})
    public String contentFormat;
  }

  public static class FileSource {
    @JsonPropertyDescription("Secret that contains the content.")
    @Required
    public SecretFileSource secret;
  }

  public static class SecretFileSource {
    @JsonPropertyDescription("Name of the Secret, in the same namespace.")
    @Required
    @Size(min = 1, max = 253)
    public String name;

    @JsonPropertyDescription("Key in the Secret.")
    @Required
    @Size(min = 1, max = 256)
    public String key;
  }

  public static class PasswdSource {
    @JsonPropertyDescription("Secret that contains the password hash.")
    @Required
    public SecretPasswdSource secret;
  }

  public static class SecretPasswdSource {
    @JsonPropertyDescription("Name of the Secret, in the same namespace.")
    @Required
    @Size(min = 1, max = 253)
    public String name;

    @JsonPropertyDescription("Key in the Secret.")
    @Required
    @Size(min = 1, max = 256)
    public String key;
  }

  public static class User {
    @JsonPropertyDescription("Login name.")
    @Required
    @Size(min = 1, max = 256)
    public String name;

    @JsonPropertyDescription("Comment, usually the full name.")
    @Size(min = 1, max = 256)
    public String gecos;

    @JsonPropertyDescription("Further groups, separated by commas.")
    @Size(min = 1, max = 256)
    public String groups;

    @JsonPropertyDescription("Home directory.")
    @Size(min = 1, max = 256)
    public String homeDir;

    @JsonPropertyDescription("Whether the account is inactive.")
    public Boolean inactive;

    @JsonPropertyDescription("Login shell.")
    @Size(min = 1, max = 256)
    public String shell;

    @JsonPropertyDescription("Password hash.")
    @Size(min = 1, max = 256)
    public String passwd;

    @JsonPropertyDescription("Source of the password hash; mutually exclusive with passwd.")
    public PasswdSource passwdFrom;

    @JsonPropertyDescription("Primary group.")
    @Size(min = 1, max = 256)
    public String primaryGroup;

    @JsonPropertyDescription("Whether password login is disabled.")
    public Boolean lockPassword;

    @JsonPropertyDescription("Line for the sudoers file.")
    @Size(min = 1, max = 256)
    public String sudo;

    @JsonPropertyDescription("SSH public keys of the user.")
    @Size(max = 100)
    public List<@Size(min = 1, max = 2048) String> sshAuthorizedKeys;
  }

  @MinProperties(1)
  public static class NTP {
    @JsonPropertyDescription("Time servers.")
    @Size(max = 100)
    public List<@Size(min = 1, max = 512) String> servers;

    @JsonPropertyDescription("Whether time synchronization is enabled.")
    public Boolean enabled;
  }

  @MinProperties(1)
  public static class DiskSetup {
    @JsonPropertyDescription("Partitions to create.")
    @Size(max = 100)
    public List<Partition> partitions;

    @JsonPropertyDescription("File systems to create.")
    @Size(max = 100)
    public List<Filesystem> filesystems;
  }

  @ValidationRule(
      value = "has(self.layout) != has(self.diskLayout)",
      message = "exactly one of layout and diskLayout must be set")
  public static class Partition {
    @JsonPropertyDescription("Device of the disk.")
    @Required
    @Size(min = 1, max = 256)
    public String device;

    @JsonPropertyDescription(
        "True creates one partition over the whole disk; mutually exclusive with diskLayout.")
    public Boolean layout;

    @JsonPropertyDescription("Whether an existing partition table may be replaced.")
    public Boolean overwrite;

    @JsonPropertyDescription("Type of the partition table. Default mbr.")
    @OneOf({"mbr", "gpt"})
    public String tableType;

    @JsonPropertyDescription("Partitions in order; mutually exclusive with layout.")
    @Size(min = 1, max = 100)
    public List<PartitionSpec> diskLayout;
  }

  public static class PartitionSpec {
    @JsonPropertyDescription("Percentage of the disk, 1 to 100.")
    @Required
    @Min(1)
    @Max(100)
    public Integer percentage;

    @JsonPropertyDescription("Name or GUID of the partition type.")
    @Size(min = 1, max = 36)
    @ValidationRule(
        value =
            "self.matches('^(Linux|LinuxSwap|LinuxRAID|LVM|Fat32|NTFS|LinuxExtended|[0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12})$')",
        message =
            "partitionType must be one of Linux, LinuxSwap, LinuxRAID, LVM, Fat32, NTFS, LinuxExtended or a full GPT partition GUID")
    public String partitionType;
  }

  public static class Filesystem {
    @JsonPropertyDescription("Device of the file system.")
    @Required
    @Size(min = 1, max = 256)
    public String device;

    @JsonPropertyDescription("Type of the file system, such as ext4.")
    @Required
    @Size(min = 1, max = 128)
    public String filesystem;

    @JsonPropertyDescription("Label of the file system.")
    @Size(min = 1, max = 512)
    public String label;

    @JsonPropertyDescription("Partition to use: a number, auto, any or none.")
    @Size(min = 1, max = 128)
    public String partition;

    @JsonPropertyDescription("Whether an existing file system may be replaced.")
    public Boolean overwrite;

    @JsonPropertyDescription("Type of an existing file system to replace.")
    @Size(min = 1, max = 128)
    public String replaceFS;

    @JsonPropertyDescription("Further options of the command that creates the file system.")
    @Size(max = 100)
    public List<@Size(min = 1, max = 256) String> extraOpts;
  }
}
