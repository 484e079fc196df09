package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.driver.NetworkPace;
import io.clusterapi.aws.cloud.driver.Retagging;
import io.clusterapi.aws.cloud.userdata.IgnitionObjectDriver;
import io.clusterapi.aws.cloud.userdata.IgnitionPointer;
import io.clusterapi.aws.cloud.userdata.InstanceUserData;
import io.clusterapi.aws.cloud.userdata.UserData;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartDriver.Uniqueness;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.provider.secret.IgnitionData;
import io.smallrye.mutiny.Uni;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.LaunchTemplate;
import software.amazon.awssdk.services.ec2.model.LaunchTemplateVersion;
import software.amazon.awssdk.services.ec2.model.RequestLaunchTemplateData;
import software.amazon.awssdk.services.ec2.model.ResourceType;

/**
 * Keeps the launch template of a pool. Each change is a new version, whose description is a hash of
 * its inputs. The group launches the latest version.
 */
public final class LaunchTemplateDriver implements PartDriver {
  /** The most versions that one call deletes. */
  private static final int MOST_DELETED = 200;

  private static final String EKS_ROOT_DEVICE = "/dev/xvda";

  private final AwsCalls calls;
  private final BootstrapData bootstrap;
  private final RootDevices rootDevices;

  public LaunchTemplateDriver(AwsCalls calls, BootstrapData bootstrap) {
    this.calls = calls;
    this.bootstrap = bootstrap;
    this.rootDevices = new RootDevices(calls);
  }

  @Override
  public String kind() {
    return PartKinds.LAUNCH_TEMPLATE;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public int intervalsPerObservation() {
    return NetworkPace.TURNS;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return describe(attempt.account(), AwsCalls.mine(attempt))
        .map(found -> found.stream().findFirst());
  }

  private Uni<List<String>> describe(Account account, List<Filter> filters) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeLaunchTemplates",
            ec2 -> ec2.describeLaunchTemplates(r -> r.filters(filters)))
        .map(answer ->
            answer.launchTemplates().stream().map(LaunchTemplate::launchTemplateId).toList());
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    PoolParams.LaunchTemplate wanted = attempt.parameters(PoolParams.LaunchTemplate.class);
    return data(attempt, wanted)
        .flatMap(data ->
            calls.ec2(
                attempt.account(),
                AwsCalls.CREATE,
                "CreateLaunchTemplate " + wanted.name(),
                ec2 ->
                    ec2.createLaunchTemplate(r ->
                        r.launchTemplateName(wanted.name())
                            .versionDescription(description(attempt))
                            .launchTemplateData(data)
                            .tagSpecifications(
                                AwsCalls.tags(ResourceType.LAUNCH_TEMPLATE, wanted.tags())))))
        .map(answer -> answer.launchTemplate().launchTemplateId());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    PoolParams.LaunchTemplate wanted = attempt.parameters(PoolParams.LaunchTemplate.class);
    // Tags come first: after a refusal of them, each further try would add a version.
    return Retagging.ec2(calls, attempt, id, wanted.tags())
        .chain(() -> writeVersion(attempt, id, wanted));
  }

  private Uni<PartOutcome> writeVersion(
      PartTry attempt, String id, PoolParams.LaunchTemplate wanted) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeLaunchTemplateVersions " + id,
            ec2 -> ec2.describeLaunchTemplateVersions(r -> r.launchTemplateId(id)))
        .flatMap(answer -> {
          List<LaunchTemplateVersion> versions = answer.launchTemplateVersions();
          // An update always writes: a stale list may hide a later version with other contents.
          Optional<Long> written =
              versions.stream()
                  .max(Comparator.comparing(LaunchTemplateVersion::versionNumber))
                  .filter(latest ->
                      attempt.request().verb() == PartRequest.Verb.ENSURE
                          && description(attempt).equals(latest.versionDescription()))
                  .map(LaunchTemplateVersion::versionNumber);
          return written
              .map(number -> Uni.createFrom().item(number))
              .orElseGet(() ->
                  deleteOld(attempt.account(), id, wanted.pinned() == null ? versions : List.of())
                      .flatMap(_ -> addVersion(attempt, id, wanted)));
        })
        .map(number ->
            PartOutcome.ready(
                id,
                Map.of(
                    PoolParams.REVISION,
                    wanted.revision(),
                    PoolParams.VERSION,
                    number.toString())));
  }

  /**
   * Each join token is a version. AWS does not delete the default version, and the latest is in
   * use. A failure must not hold back the new token: the next update deletes them.
   */
  private Uni<Void> deleteOld(Account account, String id, List<LaunchTemplateVersion> versions) {
    List<String> old =
        versions.stream()
            .sorted(Comparator.comparing(LaunchTemplateVersion::versionNumber).reversed())
            .skip(1)
            .filter(version -> !Boolean.TRUE.equals(version.defaultVersion()))
            .limit(MOST_DELETED)
            .map(version -> version.versionNumber().toString())
            .toList();
    return old.isEmpty()
        ? Uni.createFrom().voidItem()
        : calls
            .ec2(
                account,
                AwsCalls.WRITE,
                "DeleteLaunchTemplateVersions of " + id,
                ec2 -> ec2.deleteLaunchTemplateVersions(r -> r.launchTemplateId(id).versions(old)))
            .replaceWithVoid()
            .onFailure(CloudException.class)
            .recoverWithNull();
  }

  private Uni<Long> addVersion(PartTry attempt, String id, PoolParams.LaunchTemplate wanted) {
    return data(attempt, wanted)
        .flatMap(data ->
            calls.ec2(
                attempt.account(),
                AwsCalls.CREATE,
                "CreateLaunchTemplateVersion of " + id,
                ec2 ->
                    ec2.createLaunchTemplateVersion(r ->
                        r.launchTemplateId(id)
                            .versionDescription(description(attempt))
                            .launchTemplateData(data))))
        .map(answer -> answer.launchTemplateVersion().versionNumber());
  }

  private static String description(PartTry attempt) {
    return ChildNames.token(attempt.request().parameters());
  }

  private Uni<RequestLaunchTemplateData> data(PartTry attempt, PoolParams.LaunchTemplate wanted) {
    String image =
        wanted.settings().image() == null ? null : attempt.input(wanted.settings().image());
    Uni<String> rootDevice =
        wanted.settings().rootDisk() == null || image == null
            ? Uni.createFrom().item(EKS_ROOT_DEVICE)
            : rootDevices.of(attempt.account(), image);
    return rootDevice.flatMap(device ->
        userData(attempt, wanted)
            .map(userData -> LaunchTemplateData.of(wanted, image, device, userData)));
  }

  private Uni<String> userData(PartTry attempt, PoolParams.LaunchTemplate wanted) {
    if (wanted.secret().isEmpty()) {
      return Uni.createFrom().nullItem();
    }
    if (wanted.ignition() != null && wanted.ignition().object() != null) {
      return Uni.createFrom().item(() -> pointer(attempt, wanted.ignition()));
    }
    return bootstrap
        .read(attempt.owner().namespace(), wanted.secret())
        .map(data -> whole(data, wanted));
  }

  private static String pointer(PartTry attempt, PoolParams.Ignition ignition) {
    String version = attempt.inputAttribute(ignition.object(), IgnitionObjectDriver.VERSION);
    if (version.isEmpty()) {
      throw otherFormat();
    }
    return InstanceUserData.limited(
        IgnitionPointer.of(
            "s3://" + attempt.input(ignition.object()), version, ignition.declared()),
        "shorten spec.ignition.tls.certificateAuthorities");
  }

  /** Ignition reads no compressed user data. */
  private static String whole(byte[] data, PoolParams.LaunchTemplate wanted) {
    if (IgnitionData.version(data).isPresent()) {
      return InstanceUserData.limited(
          data, "set spec.ignition.storageType of the AWSMachinePool to ClusterObjectStore");
    }
    if (wanted.ignition() != null) {
      throw otherFormat();
    }
    return InstanceUserData.limited(
        data.length > UserData.LIMIT ? UserData.gzip(data) : data,
        "move large files from the bootstrap configuration into the machine image");
  }

  private static CloudException otherFormat() {
    return AwsFailures.exception(
        Category.INVALID,
        "spec.ignition is set, but the bootstrap data is not in Ignition format: set format to"
            + " ignition in the KubeadmConfig, or leave out spec.ignition");
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.WRITE,
            "DeleteLaunchTemplate " + id,
            ec2 -> ec2.deleteLaunchTemplate(r -> r.launchTemplateId(id)))
        .map(_ -> PartOutcome.gone());
  }

  /** EC2 has no filter for the identifier, and a list of identifiers fails if one is gone. */
  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return describe(
            account,
            List.of(
                AwsCalls.filter(
                    "tag:" + AwsTags.OWNER_UID,
                    parts.stream().map(PartWatchRequest::mark).toArray(String[]::new))))
        .map(found ->
            parts.stream()
                .map(part ->
                    Sighting.of(
                        part.id(),
                        found.contains(part.id())
                            ? Sighting.Presence.READY
                            : Sighting.Presence.UNKNOWN,
                        Map.of()))
                .toList());
  }
}
