package io.clusterapi.aws.cloud.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.driver.Repetition;
import io.clusterapi.provider.limit.CallClass;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartWatchRequest;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import software.amazon.awssdk.services.autoscaling.AutoScalingAsyncClient;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.ec2.model.TagSpecification;
import software.amazon.awssdk.services.eks.EksAsyncClient;
import software.amazon.awssdk.services.elasticloadbalancing.ElasticLoadBalancingAsyncClient;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2AsyncClient;
import software.amazon.awssdk.services.iam.IamAsyncClient;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerAsyncClient;
import software.amazon.awssdk.services.ssm.SsmAsyncClient;

/** Makes every call to AWS: limits its rate, reads all its pages and classifies its failure. */
public final class AwsCalls {
  private static final Pattern REGION = Pattern.compile("[a-z0-9-]+");

  public static final Kind READ = new Kind(AwsBuckets.READING, Repetition.READS);

  /** For calls that set a state or remove something: repeating them makes no second resource. */
  public static final Kind WRITE = new Kind(AwsBuckets.WRITING, Repetition.SETS);

  public static final Kind CREATE = new Kind(AwsBuckets.WRITING, Repetition.MAKES_ANOTHER);
  public static final Kind CREATE_WITH_TOKEN = new Kind(AwsBuckets.WRITING, Repetition.HAS_TOKEN);
  public static final Kind RUN = new Kind(AwsBuckets.RUNNING, Repetition.HAS_TOKEN);
  public static final Kind AUTHORIZE = new Kind(AwsBuckets.WRITING, Repetition.SETS);

  /** The Parameter Store takes three writes a second, unless the account pays for more. */
  private static final Kind PARAMETER =
      new Kind(new CallClass("parameters", 3, 3), Repetition.SETS);

  /**
   * A kind of call.
   *
   * @param limit how often EC2 takes each such action
   * @param repetition what happens when the call is repeated
   */
  public record Kind(CallClass limit, Repetition repetition) {}

  private static final int CALLS_IN_FLIGHT = 64;

  private final AwsClients clients;
  private final LimitedCalls limited;
  private final RateLimiter limiter;

  public AwsCalls(AwsClients clients, RateLimiter limiter) {
    this.clients = clients;
    this.limited = new LimitedCalls(limiter, CALLS_IN_FLIGHT, AwsFailures::of);
    this.limiter = limiter;
  }

  /** Completes after the given time. */
  public Uni<Void> pause(Duration wait) {
    return limiter.pause(wait);
  }

  public <R> Uni<R> ec2(
      Account account,
      Kind kind,
      String action,
      Function<Ec2AsyncClient, CompletableFuture<R>> call) {
    return call(
        account,
        AwsBuckets.ec2(kind.limit(), action),
        kind,
        action,
        () -> call.apply(clients.ec2(account)));
  }

  public <R> Uni<R> elb(
      Account account,
      Kind kind,
      String action,
      Function<ElasticLoadBalancingV2AsyncClient, CompletableFuture<R>> call) {
    return call(
        account,
        AwsBuckets.balancing("elbv2", kind.repetition(), action),
        kind,
        action,
        () -> call.apply(clients.loadBalancing(account)));
  }

  public <R> Uni<R> classic(
      Account account,
      Kind kind,
      String action,
      Function<ElasticLoadBalancingAsyncClient, CompletableFuture<R>> call) {
    return call(
        account,
        AwsBuckets.balancing("elb", kind.repetition(), action),
        kind,
        action,
        () -> call.apply(clients.classic(account)));
  }

  public <R> Uni<R> autoScaling(
      Account account,
      Kind kind,
      String action,
      Function<AutoScalingAsyncClient, CompletableFuture<R>> call) {
    return call(
        account,
        AwsBuckets.autoScaling(kind.repetition()),
        kind,
        action,
        () -> call.apply(clients.autoScaling(account)));
  }

  public <R> Uni<R> secrets(
      Account account,
      Kind kind,
      String action,
      Function<SecretsManagerAsyncClient, CompletableFuture<R>> call) {
    return call(
        account,
        AwsBuckets.secrets(action),
        kind,
        action,
        () -> call.apply(clients.secrets(account)));
  }

  public <R> Uni<R> parameters(
      Account account, String action, Function<SsmAsyncClient, CompletableFuture<R>> call) {
    return call(
        account,
        PARAMETER.limit(),
        PARAMETER,
        action,
        () -> call.apply(clients.parameters(account)));
  }

  public <R> Uni<R> s3(
      Account account,
      Kind kind,
      String action,
      Function<S3AsyncClient, CompletableFuture<R>> call) {
    return call(account, AwsBuckets.STORAGE, kind, action, () -> call.apply(clients.s3(account)));
  }

  public <R> Uni<R> eks(
      Account account,
      Kind kind,
      String action,
      Function<EksAsyncClient, CompletableFuture<R>> call) {
    return call(
        account,
        AwsBuckets.balancing("eks", kind.repetition()),
        kind,
        action,
        () -> call.apply(clients.eks(account)));
  }

  public <R> Uni<R> iam(
      Account account,
      Kind kind,
      String action,
      Function<IamAsyncClient, CompletableFuture<R>> call) {
    return call(
        account,
        AwsBuckets.balancing("iam", kind.repetition()),
        kind,
        action,
        () -> call.apply(clients.iam(account)));
  }

  /** The value of one of AWS' public parameters. Reads have a higher limit than writes. */
  public Uni<String> readParameter(Account account, String name) {
    return call(
            account,
            AwsBuckets.balancing("ssm", Repetition.READS),
            READ,
            "GetParameter " + name,
            () -> clients.parameters(account).getParameter(r -> r.name(name)))
        .map(answer -> answer.parameter().value());
  }

  /** The account's value of a quota. Service Quotas takes five such calls a second. */
  public Uni<Long> readQuota(Account account, String service, String code) {
    return call(
            account,
            new CallClass("quotas", 5, 5),
            READ,
            "GetServiceQuota " + code,
            () ->
                clients
                    .quotas(account)
                    .getServiceQuota(r -> r.serviceCode(service).quotaCode(code)))
        .map(answer -> answer.quota().value().longValue());
  }

  /** Signing needs credentials, but no call. */
  public Uni<EksToken> signEksToken(Account account, String cluster) {
    return sign(
        account,
        AwsBuckets.TOKENS,
        "Signing a token for " + cluster,
        () -> clients.signEksToken(account, cluster));
  }

  Uni<Principals.Caller> caller(Account account) {
    return inRegion(account, () -> clients.caller(account));
  }

  /** The number of the AWS account to which the credentials belong. */
  public Uni<String> accountId(Account account) {
    return inRegion(
            account,
            () ->
                limited
                    .withoutSlots()
                    .call(
                        account,
                        AwsBuckets.TOKENS,
                        Repetition.READS,
                        "GetCallerIdentity",
                        () ->
                            clients.call(
                                account,
                                () ->
                                    Uni.createFrom()
                                        .completionStage(
                                            () -> clients.tokens(account).getCallerIdentity()))))
        .map(identity -> identity.account());
  }

  /** The ARN of the user or session to which the credentials belong. */
  public Uni<String> callerArn(Account account) {
    return call(
            account,
            AwsBuckets.TOKENS,
            READ,
            "GetCallerIdentity",
            () -> clients.tokens(account).getCallerIdentity())
        .map(identity -> identity.arn());
  }

  /** A URL with which anybody can read the object. Signing needs credentials, but no call. */
  public Uni<String> presign(Account account, ObjectPath path, Duration life) {
    return sign(
        account,
        AwsBuckets.STORAGE,
        "Presigning a URL for the bucket " + path.bucket(),
        () -> clients.presign(account, path, life));
  }

  /** A signature tells nothing of whether AWS takes the keys. */
  private <R> Uni<R> sign(Account account, CallClass limit, String action, Supplier<R> signature) {
    return inRegion(
        account,
        () ->
            limited
                .withoutSlots()
                .call(
                    account,
                    limit,
                    Repetition.READS,
                    action,
                    () -> clients.prepare(account).map(_ -> signature.get())));
  }

  public AwsSettings settings() {
    return clients.settings();
  }

  private <R> Uni<R> call(
      Account account,
      CallClass limit,
      Kind kind,
      String action,
      Supplier<CompletableFuture<R>> call) {
    return inRegion(
        account,
        () ->
            AwsPages.whole(
                action,
                call,
                page ->
                    limited.call(
                        account,
                        limit,
                        kind.repetition(),
                        action,
                        () ->
                            clients.call(account, () -> Uni.createFrom().completionStage(page)))));
  }

  private static <R> Uni<R> inRegion(Account account, Supplier<Uni<R>> call) {
    // The region becomes a part of the host name that gets the signature and the session token.
    if (!REGION.matcher(account.scope()).matches()) {
      return Uni.createFrom()
          .failure(
              CloudException.of(
                  Category.INVALID,
                  Diagnosis.of(
                          "spec.region is \"%s\", which is not a valid region name"
                              .formatted(account.scope()))
                      .fix("Create the AWSCluster again with a region such as eu-central-1")));
    }
    return call.get();
  }

  /** The parameters last applied to a part; empty when they are not known. */
  public static <P> Optional<P> applied(PartWatchRequest part, Class<P> type) {
    try {
      return Optional.ofNullable(Mapper.json().readValue(part.parameters(), type));
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }

  /**
   * The identifier of a security group. A reference is either that identifier or the key of a part.
   */
  public static String group(String reference, UnaryOperator<String> inputs) {
    return reference.startsWith("sg-") ? reference : inputs.apply(reference);
  }

  public static List<String> groups(List<String> references, UnaryOperator<String> inputs) {
    return references.stream().map(reference -> group(reference, inputs)).toList();
  }

  /** Filters that find what this owner made for this part. */
  public static List<Filter> mine(PartTry attempt) {
    return List.of(
        filter("tag:" + AwsTags.OWNER_UID, attempt.owner().mark()),
        filter("tag:" + AwsTags.PART, attempt.key()));
  }

  public static Filter filter(String name, String... values) {
    return Filter.builder().name(name).values(values).build();
  }

  public static TagSpecification tags(ResourceType type, Map<String, String> tags) {
    return TagSpecification.builder().resourceType(type).tags(tags(tags)).build();
  }

  public static List<Tag> tags(Map<String, String> tags) {
    return tags.entrySet().stream()
        .map(entry -> Tag.builder().key(entry.getKey()).value(entry.getValue()).build())
        .toList();
  }

  /** Whether all wanted tags are there. Other tags do not matter. */
  public static boolean tagged(List<Tag> found, Map<String, String> wanted) {
    Map<String, String> all = new java.util.HashMap<>();
    found.forEach(tag -> all.put(tag.key(), tag.value()));
    return all.entrySet().containsAll(wanted.entrySet());
  }
}
