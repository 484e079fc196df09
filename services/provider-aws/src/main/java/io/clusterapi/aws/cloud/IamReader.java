package io.clusterapi.aws.cloud;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.check.AddonRights;
import io.clusterapi.aws.planning.iam.NodeRoleCheck;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.iam.model.ContextEntry;
import software.amazon.awssdk.services.iam.model.EvaluationResult;
import software.amazon.awssdk.services.iam.model.GetInstanceProfileResponse;
import software.amazon.awssdk.services.iam.model.SimulatePrincipalPolicyRequest;

/** Answers a check's questions about IAM. */
record IamReader(AwsCalls calls, Account account) {
  Uni<Boolean> hasProfile(String name) {
    return findProfile(name).map(Objects::nonNull);
  }

  Uni<Map<String, Boolean>> deniedToCaller(List<String> actions) {
    return calls.callerArn(account).flatMap(caller -> denied(request(caller, actions)));
  }

  Uni<Set<String>> deniedToProfile(AddonRights.Denied wanted) {
    return findRoleOfProfile(wanted.profile())
        .flatMap(role ->
            role.isEmpty()
                ? Uni.createFrom().item(Set.copyOf(wanted.actions()))
                : denied(request(role.get(), wanted.actions())).map(Map::keySet));
  }

  Uni<Optional<String>> findTerminator(NodeRoleCheck.Terminator wanted) {
    Uni<Optional<String>> found =
        wanted.isProfile()
            ? findRoleOfProfile(wanted.name())
            : calls
                .iam(
                    account,
                    AwsCalls.READ,
                    "GetRole " + wanted.name(),
                    iam -> iam.getRole(r -> r.roleName(wanted.name())))
                .map(answer -> Optional.of(answer.role().arn()));
    return keepIf(
        found, role -> denied(request(role, List.of("ec2:TerminateInstances"))).map(Map::isEmpty));
  }

  Uni<Optional<String>> findUnpassable(String profile) {
    ContextEntry service = entry("iam:PassedToService", "ec2.amazonaws.com");
    return keepIf(
        findRoleOfProfile(profile),
        role ->
            calls
                .callerArn(account)
                .map(caller -> request(caller, List.of("iam:PassRole")).resourceArns(role))
                .flatMap(request -> denied(request.contextEntries(region(), service)))
                .map(denied -> denied.containsValue(true)));
  }

  private static Uni<Optional<String>> keepIf(
      Uni<Optional<String>> role, Function<String, Uni<Boolean>> test) {
    return role.flatMap(found ->
        found.isEmpty()
            ? Uni.createFrom().item(found)
            : test.apply(found.get()).map(holds -> found.filter(_ -> holds)));
  }

  private Uni<Optional<String>> findRoleOfProfile(String name) {
    return findProfile(name)
        .map(found ->
            Optional.ofNullable(found)
                .flatMap(answer -> answer.instanceProfile().roles().stream().findFirst())
                .map(role -> role.arn()));
  }

  /** The item is null if IAM has no such profile. */
  private Uni<GetInstanceProfileResponse> findProfile(String name) {
    return LimitedCalls.absentIfUnknown(
        calls.iam(
            account,
            AwsCalls.READ,
            "GetInstanceProfile " + name,
            iam -> iam.getInstanceProfile(r -> r.instanceProfileName(name))));
  }

  /** IAM simulates a role, but not a session of it. */
  private SimulatePrincipalPolicyRequest.Builder request(String caller, List<String> actions) {
    return SimulatePrincipalPolicyRequest.builder()
        .policySourceArn(
            caller.replaceFirst(":sts::(\\d+):assumed-role/([^/]+)/.*", ":iam::$1:role/$2"))
        .actionNames(actions)
        .contextEntries(region());
  }

  private ContextEntry region() {
    return entry("aws:RequestedRegion", account.scope());
  }

  private static ContextEntry entry(String key, String value) {
    return ContextEntry.builder()
        .contextKeyName(key)
        .contextKeyType("string")
        .contextKeyValues(value)
        .build();
  }

  /** The denied actions, each with whether that is certain. */
  private Uni<Map<String, Boolean>> denied(SimulatePrincipalPolicyRequest.Builder request) {
    return calls
        .iam(
            account,
            AwsCalls.READ,
            "SimulatePrincipalPolicy",
            iam -> iam.simulatePrincipalPolicy(request.build()))
        .map(answer ->
            answer.evaluationResults().stream()
                .filter(one -> !one.evalDecisionAsString().equals("allowed"))
                .collect(
                    Collectors.toMap(
                        EvaluationResult::evalActionName,
                        IamReader::isCertain,
                        Boolean::logicalAnd)));
  }

  private static boolean isCertain(EvaluationResult result) {
    return result.missingContextValues().isEmpty()
        && (result.organizationsDecisionDetail() == null
            || !Boolean.FALSE.equals(
                result.organizationsDecisionDetail().allowedByOrganizations()));
  }
}
