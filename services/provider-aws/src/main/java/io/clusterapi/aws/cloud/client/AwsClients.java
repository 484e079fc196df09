package io.clusterapi.aws.cloud.client;

import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.secret.KeptCredentials;
import io.smallrye.mutiny.Uni;
import java.net.URI;
import java.net.URL;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.async.SdkAsyncHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.autoscaling.AutoScalingAsyncClient;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;
import software.amazon.awssdk.services.eks.EksAsyncClient;
import software.amazon.awssdk.services.elasticloadbalancing.ElasticLoadBalancingAsyncClient;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2AsyncClient;
import software.amazon.awssdk.services.freetier.FreeTierAsyncClient;
import software.amazon.awssdk.services.iam.IamAsyncClient;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerAsyncClient;
import software.amazon.awssdk.services.servicequotas.ServiceQuotasAsyncClient;
import software.amazon.awssdk.services.ssm.SsmAsyncClient;
import software.amazon.awssdk.services.sts.StsAsyncClient;

/** One set of clients per account, over one connection pool. */
public final class AwsClients implements AutoCloseable {
  private final AwsSettings settings;
  private final Principals principals;
  private final Clock clock;
  private final SdkAsyncHttpClient http;
  private final Map<Account, Ec2AsyncClient> ec2 = new ConcurrentHashMap<>();
  private final Map<Account, ElasticLoadBalancingV2AsyncClient> loadBalancing =
      new ConcurrentHashMap<>();
  private final Map<Account, ElasticLoadBalancingAsyncClient> classic = new ConcurrentHashMap<>();
  private final Map<Account, AutoScalingAsyncClient> autoScaling = new ConcurrentHashMap<>();
  private final Map<Account, SecretsManagerAsyncClient> secrets = new ConcurrentHashMap<>();
  private final Map<Account, SsmAsyncClient> parameters = new ConcurrentHashMap<>();
  private final Map<Account, S3AsyncClient> s3 = new ConcurrentHashMap<>();
  private final Map<Account, EksAsyncClient> eks = new ConcurrentHashMap<>();
  private final Map<Account, IamAsyncClient> iam = new ConcurrentHashMap<>();
  private final Map<Account, ServiceQuotasAsyncClient> quotas = new ConcurrentHashMap<>();
  private final Map<Account, FreeTierAsyncClient> freeTier = new ConcurrentHashMap<>();
  private final Map<Account, StsAsyncClient> tokens = new ConcurrentHashMap<>();

  /**
   * @param own credentials of the provider itself
   * @param identities the user's identities
   * @param outbound has the proxies and the trusted CAs
   * @param clock tells when a session ends
   */
  public AwsClients(
      AwsSettings settings,
      AwsCredentialsProvider own,
      IdentitySource identities,
      KeptCredentials kept,
      HttpClients outbound,
      Clock clock) {
    this.settings = settings;
    this.clock = clock;
    this.principals = new Principals(own, identities, this::tokens, kept, clock);
    this.http = new ProxiedAsyncHttpClient(outbound);
  }

  /**
   * Fetches the credentials of an account. Must be called before each call of one of its clients.
   */
  public Uni<Void> prepare(Account account) {
    return principals.prepare(account);
  }

  /** Prepares and makes a call, unless AWS has lately refused the account's keys. */
  <R> Uni<R> call(Account account, Supplier<Uni<R>> call) {
    return principals.call(account, call);
  }

  Uni<Principals.Caller> caller(Account account) {
    return principals.caller(account);
  }

  public Ec2AsyncClient ec2(Account account) {
    return ec2.computeIfAbsent(
        account, key -> configured(Ec2AsyncClient.builder(), key, settings.ec2()).build());
  }

  public ElasticLoadBalancingV2AsyncClient loadBalancing(Account account) {
    return loadBalancing.computeIfAbsent(
        account,
        key ->
            configured(ElasticLoadBalancingV2AsyncClient.builder(), key, settings.loadBalancing())
                .build());
  }

  /** Clients for classic load balancers, which have an API of their own at the same address. */
  public ElasticLoadBalancingAsyncClient classic(Account account) {
    return classic.computeIfAbsent(
        account,
        key ->
            configured(ElasticLoadBalancingAsyncClient.builder(), key, settings.loadBalancing())
                .build());
  }

  public AutoScalingAsyncClient autoScaling(Account account) {
    return autoScaling.computeIfAbsent(
        account,
        key -> configured(AutoScalingAsyncClient.builder(), key, Optional.empty()).build());
  }

  public SecretsManagerAsyncClient secrets(Account account) {
    return secrets.computeIfAbsent(
        account,
        key ->
            configured(SecretsManagerAsyncClient.builder(), key, settings.secretsManager())
                .build());
  }

  public SsmAsyncClient parameters(Account account) {
    return parameters.computeIfAbsent(
        account,
        key -> configured(SsmAsyncClient.builder(), key, settings.systemsManager()).build());
  }

  /** At another address than AWS' own, a bucket has no host name, so it goes into the path. */
  public S3AsyncClient s3(Account account) {
    return s3.computeIfAbsent(
        account,
        key ->
            configured(S3AsyncClient.builder(), key, Optional.empty())
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .serviceConfiguration(options ->
                    options
                        .pathStyleAccessEnabled(settings.endpoint().isPresent())
                        .chunkedEncodingEnabled(false))
                .build());
  }

  String presign(Account account, ObjectPath path, Duration life) {
    URL url = s3(account).utilities().getUrl(r -> r.bucket(path.bucket()).key(path.key()));
    return PresignedUrls.of(
        URI.create(url.toString()),
        account.scope(),
        principals.provider(account).resolveCredentials(),
        life,
        clock.instant());
  }

  public EksAsyncClient eks(Account account) {
    return eks.computeIfAbsent(
        account, key -> configured(EksAsyncClient.builder(), key, Optional.empty()).build());
  }

  public IamAsyncClient iam(Account account) {
    return iam.computeIfAbsent(
        account, key -> configured(IamAsyncClient.builder(), key, Optional.empty()).build());
  }

  /**
   * EKS compares the signature's time with its own, so this is the time of day, as in every call.
   */
  EksToken signEksToken(Account account, String cluster) {
    return EksToken.sign(
        cluster, account.scope(), principals.provider(account).resolveCredentials(), Instant.now());
  }

  ServiceQuotasAsyncClient quotas(Account account) {
    return quotas.computeIfAbsent(
        account,
        key -> configured(ServiceQuotasAsyncClient.builder(), key, Optional.empty()).build());
  }

  FreeTierAsyncClient freeTier(Account account) {
    return freeTier.computeIfAbsent(
        account, key -> configured(FreeTierAsyncClient.builder(), key, Optional.empty()).build());
  }

  public AwsSettings settings() {
    return settings;
  }

  StsAsyncClient tokens(Account account) {
    return tokens.computeIfAbsent(
        account, key -> configured(StsAsyncClient.builder(), key, settings.tokens()).build());
  }

  // The SDK does not retry: operations do, durably, and they count and show each failure.
  private <
          B extends
              AwsClientBuilder<B, ?>
                  & software.amazon.awssdk.awscore.client.builder.AwsAsyncClientBuilder<B, ?>>
      B configured(B builder, Account account, Optional<URI> own) {
    builder
        .region(Region.of(account.scope()))
        .credentialsProvider(principals.provider(account))
        .httpClient(http)
        .overrideConfiguration(
            ClientOverrideConfiguration.builder()
                .retryStrategy(AwsRetryStrategy.doNotRetry())
                .addExecutionInterceptor(AwsPages.INTERCEPTOR)
                .addExecutionInterceptor(new CallLogInterceptor())
                .apiCallTimeout(settings.callTimeout())
                .build());
    own.or(settings::endpoint).ifPresent(builder::endpointOverride);
    return builder;
  }

  @Override
  public void close() {
    ec2.values().forEach(Ec2AsyncClient::close);
    loadBalancing.values().forEach(ElasticLoadBalancingV2AsyncClient::close);
    classic.values().forEach(ElasticLoadBalancingAsyncClient::close);
    autoScaling.values().forEach(AutoScalingAsyncClient::close);
    secrets.values().forEach(SecretsManagerAsyncClient::close);
    parameters.values().forEach(SsmAsyncClient::close);
    s3.values().forEach(S3AsyncClient::close);
    tokens.values().forEach(StsAsyncClient::close);
    eks.values().forEach(EksAsyncClient::close);
    iam.values().forEach(IamAsyncClient::close);
    quotas.values().forEach(ServiceQuotasAsyncClient::close);
    freeTier.values().forEach(FreeTierAsyncClient::close);
    http.close();
  }
}
