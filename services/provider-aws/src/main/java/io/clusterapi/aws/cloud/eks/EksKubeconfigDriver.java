package io.clusterapi.aws.cloud.eks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.driver.Recent;
import io.clusterapi.provider.managed.KubeconfigDriver;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.secret.SecretStore;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A kubeconfig of an EKS cluster: with a token for the services, or with a program for users. */
final class EksKubeconfigDriver extends KubeconfigDriver {
  private static final int OWNERS = 10_000;

  private final AwsCalls calls;
  private final Clock clock;

  /** The account in which each owner's cluster was seen, by the owner's mark. */
  private final Map<String, Account> seenIn = Collections.synchronizedMap(new Recent<>(OWNERS));

  EksKubeconfigDriver(AwsCalls calls, SecretStore secrets, Clock clock) {
    super(secrets);
    this.calls = calls;
    this.clock = clock;
  }

  @Override
  public String kind() {
    return EksKinds.KUBECONFIG;
  }

  @Override
  protected String name(PartTry attempt) {
    return attempt.parameters(EksParams.Kubeconfig.class).secret();
  }

  @Override
  protected Uni<Contents> generate(PartTry attempt) {
    EksParams.Kubeconfig wanted = attempt.parameters(EksParams.Kubeconfig.class);
    if (wanted.program() != null) {
      return Uni.createFrom()
          .item(
              new Contents(
                  Map.of(
                      "value",
                      render(wanted, user -> addProgram(user, wanted, attempt.account().scope()))),
                  Map.of()));
    }
    return requireOwnCluster(attempt, wanted.cluster())
        .chain(() -> calls.signEksToken(attempt.account(), wanted.cluster()))
        .map(token ->
            new Contents(
                Map.of(
                    "value",
                    render(wanted, user -> user.put("token", token.value())),
                    "relative",
                    render(wanted, user -> user.put("tokenFile", "./" + TOKEN_FILE)),
                    TOKEN_FILE,
                    token.value()),
                renewAt(clock.instant().plus(token.renewAfter()))));
  }

  /**
   * A token opens every cluster of that name that knows its signer. So an identity signs only for
   * an owner whose cluster it can see.
   */
  private Uni<Void> requireOwnCluster(PartTry attempt, String name) {
    if (attempt.account().equals(seenIn.get(attempt.owner().mark()))) {
      return Uni.createFrom().voidItem();
    }
    return LimitedCalls.absentIfUnknown(
            calls.eks(
                attempt.account(),
                AwsCalls.READ,
                "DescribeCluster " + name,
                eks -> eks.describeCluster(r -> r.name(name))))
        .invoke(found -> {
          if (found == null || !EksDriver.isMine(found.cluster().tags(), attempt)) {
            throw AwsFailures.exception(
                Category.NOT_YET,
                ("spec.identityRef: the identity's AWS account has no EKS cluster %s that belongs to this"
                        + " object, so the provider cannot issue a kubeconfig token: use an identity for the"
                        + " account that contains the cluster")
                    .formatted(name));
          }
          seenIn.put(attempt.owner().mark(), attempt.account());
        })
        .replaceWithVoid();
  }

  private static void addProgram(ObjectNode user, EksParams.Kubeconfig wanted, String region) {
    boolean cli = wanted.program().equals("aws-cli");
    ObjectNode exec =
        user.putObject("exec")
            .put("apiVersion", "client.authentication.k8s.io/v1beta1")
            .put("command", cli ? "aws" : "aws-iam-authenticator");
    (cli
            ? List.of("eks", "get-token", "--cluster-name", wanted.cluster(), "--region", region)
            : List.of("token", "-i", wanted.cluster()))
        .forEach(exec.putArray("args")::add);
  }

  private static String render(EksParams.Kubeconfig wanted, Consumer<ObjectNode> credentials) {
    String user = wanted.cluster() + (wanted.program() == null ? "-capi-admin" : "-user");
    return render(wanted.cluster(), wanted.endpoint(), wanted.authority(), user, credentials);
  }
}
