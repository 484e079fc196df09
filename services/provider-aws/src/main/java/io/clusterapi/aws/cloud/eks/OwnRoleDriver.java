package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.aws.planning.Regions;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.services.iam.model.AttachedPolicy;
import software.amazon.awssdk.services.iam.model.Role;

/**
 * An IAM role that the provider makes for roleAdditionalPolicies. A tenant's Pods get the rights of
 * such a role, so the administrator names the policies that may be attached. The identifier is the
 * ARN.
 */
public final class OwnRoleDriver implements PartDriver {
  private static final String TRUST =
      """
      {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Service":"%s"},"Action":"sts:AssumeRole"}]}
      """;

  private final AwsCalls calls;
  private final List<String> allowed;

  /**
   * @param allowed ARNs of policies; one that ends in * stands for all that begin so
   */
  public OwnRoleDriver(AwsCalls calls, List<String> allowed) {
    this.calls = calls;
    this.allowed = List.copyOf(allowed);
  }

  @Override
  public String kind() {
    return EksKinds.OWN_ROLE;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public boolean comparesWithLateReads(PartTry attempt) {
    return true;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return LimitedCalls.absentIfUnknown(
            read(attempt, attempt.parameters(EksParams.OwnRole.class).name()))
        .map(found ->
            Optional.ofNullable(found).filter(role -> isMine(role, attempt)).map(Role::arn));
  }

  private Uni<Role> read(PartTry attempt, String name) {
    return calls
        .iam(
            attempt.account(),
            AwsCalls.READ,
            "GetRole " + name,
            iam -> iam.getRole(r -> r.roleName(name)))
        .map(answer -> answer.role());
  }

  /** The name alone proves nothing: somebody may have replaced the role by one of their own. */
  private Uni<Role> readOwn(PartTry attempt, String arn) {
    return read(attempt, arn.replaceFirst(".*/", ""))
        .invoke(role -> {
          if (!isMine(role, attempt)) {
            throw AwsFailures.exception(
                Category.ENDED, "The role " + arn + " no longer has this object's ownership tag");
          }
        });
  }

  private static boolean isMine(Role role, PartTry attempt) {
    return EksDriver.isMine(IamTags.map(role.tags()), attempt);
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    EksParams.OwnRole wanted = attempt.parameters(EksParams.OwnRole.class);
    refuseUnlisted(wanted);
    return calls
        .iam(
            attempt.account(),
            AwsCalls.CREATE,
            "CreateRole " + wanted.name(),
            iam ->
                iam.createRole(r ->
                    r.roleName(wanted.name())
                        .assumeRolePolicyDocument(TRUST.formatted(wanted.service()))
                        .tags(IamTags.list(wanted.tags()))))
        .map(answer -> answer.role().arn())
        .onFailure(failure -> CloudException.is(failure, Category.ALREADY_EXISTS))
        .transform(_ ->
            AwsFailures.exception(
                Category.ALREADY_EXISTS,
                ("spec.roleName: the provider cannot attach policies to the existing role %s, because it"
                        + " did not create that role. Remove roleAdditionalPolicies, or create the object again"
                        + " without roleName")
                    .formatted(wanted.name())));
  }

  private void refuseUnlisted(EksParams.OwnRole wanted) {
    for (String policy : wanted.additional()) {
      if (allowed.stream().noneMatch(entry -> covers(entry, policy))) {
        throw AwsFailures.exception(
            Category.INVALID,
            ("spec.roleAdditionalPolicies: the policy %s is not allowed by the provider's setting"
                    + " capi.aws.role-policies: ask the administrator to add the policy to that setting, or"
                    + " remove it from this field")
                .formatted(policy));
      }
    }
  }

  private static boolean covers(String entry, String policy) {
    return entry.endsWith("*")
        ? policy.startsWith(entry.substring(0, entry.length() - 1))
        : entry.equals(policy);
  }

  /** Policies leave first, so that one that is refused does not keep them. */
  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String arn) {
    EksParams.OwnRole wanted = attempt.parameters(EksParams.OwnRole.class);
    String ofAws =
        "arn:%s:iam::aws:policy/".formatted(Regions.partition(attempt.account().scope()));
    List<String> policies =
        Stream.concat(wanted.required().stream().map(ofAws::concat), wanted.additional().stream())
            .distinct()
            .toList();
    return readOwn(attempt, arn)
        .call(role ->
            listPolicies(attempt, role.roleName())
                .call(found -> detach(attempt, role.roleName(), without(found, policies)))
                .invoke(() -> refuseUnlisted(wanted))
                .call(found -> attach(attempt, role.roleName(), without(policies, found))))
        .call(role -> tag(attempt, role, wanted.tags()))
        .replaceWith(PartOutcome.ready(arn, Map.of()));
  }

  private static List<String> without(List<String> all, List<String> others) {
    return all.stream().filter(policy -> !others.contains(policy)).toList();
  }

  private Uni<List<String>> listPolicies(PartTry attempt, String role) {
    return calls
        .iam(
            attempt.account(),
            AwsCalls.READ,
            "ListAttachedRolePolicies " + role,
            iam -> iam.listAttachedRolePolicies(r -> r.roleName(role)))
        .map(answer -> answer.attachedPolicies().stream().map(AttachedPolicy::policyArn).toList());
  }

  private Uni<Void> attach(PartTry attempt, String role, List<String> policies) {
    return Multi.createFrom()
        .iterable(policies)
        .onItem()
        .transformToUniAndConcatenate(policy ->
            calls
                .iam(
                    attempt.account(),
                    AwsCalls.WRITE,
                    "AttachRolePolicy " + policy,
                    iam -> iam.attachRolePolicy(r -> r.roleName(role).policyArn(policy)))
                .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
                .transform(_ ->
                    AwsFailures.exception(
                        Category.NOT_YET,
                        ("spec.roleAdditionalPolicies: the IAM policy %s does not"
                                + " exist: create it, or correct the ARN")
                            .formatted(policy))))
        .onItem()
        .ignoreAsUni();
  }

  private Uni<Void> detach(PartTry attempt, String role, List<String> policies) {
    return Multi.createFrom()
        .iterable(policies)
        .onItem()
        .transformToUniAndConcatenate(policy ->
            LimitedCalls.unlessGone(
                calls.iam(
                    attempt.account(),
                    AwsCalls.WRITE,
                    "DetachRolePolicy " + policy,
                    iam -> iam.detachRolePolicy(r -> r.roleName(role).policyArn(policy)))))
        .onItem()
        .ignoreAsUni();
  }

  private Uni<?> tag(PartTry attempt, Role role, Map<String, String> wanted) {
    String name = role.roleName();
    return IamTags.apply(
        attempt,
        role.tags(),
        wanted,
        keys ->
            calls.iam(
                attempt.account(),
                AwsCalls.WRITE,
                "UntagRole " + name,
                iam -> iam.untagRole(r -> r.roleName(name).tagKeys(keys))),
        tags ->
            calls.iam(
                attempt.account(),
                AwsCalls.WRITE,
                "TagRole " + name,
                iam -> iam.tagRole(r -> r.roleName(name).tags(tags))));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String arn) {
    return readOwn(attempt, arn)
        .map(Role::roleName)
        .call(name -> listPolicies(attempt, name).call(found -> detach(attempt, name, found)))
        .call(name ->
            calls.iam(
                attempt.account(),
                AwsCalls.WRITE,
                "DeleteRole " + name,
                iam -> iam.deleteRole(r -> r.roleName(name))))
        .replaceWith(PartOutcome.gone());
  }
}
