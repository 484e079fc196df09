package io.clusterapi.aws.cloud.client;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.clusterapi.aws.cloud.instance.InstanceTypes;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.provider.contract.PretendCredentials;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.services.ec2.model.DescribeVpcsResponse;
import software.amazon.awssdk.services.ec2.model.Vpc;

/** Lists from a server that gives prepared answers. */
class AwsPagesTest {
  private static final Account ACCOUNT = new Account("eu-central-1", "default");
  private static final String UNAVAILABLE =
      "<Response><Errors><Error><Code>Unavailable</Code></Error></Errors></Response>";

  private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private volatile List<String> answers;
  private HttpServer server;
  private AwsClients clients;
  private AwsCalls calls;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::answer);
    server.start();
    clients =
        new AwsClients(
            new AwsSettings(
                Optional.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort())),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                CALL_TIMEOUT),
            () -> AwsBasicCredentials.create("AKIATEST", "secret"),
            null,
            new PretendCredentials().kept(),
            HttpClients.DIRECT,
            Clock.systemUTC());
    calls = new AwsCalls(clients, new RateLimiter(scheduler, Clock.systemUTC()));
  }

  @AfterEach
  void stop() {
    clients.close();
    server.stop(0);
    scheduler.shutdownNow();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String answer = answers.get(requests.size());
    requests.add(
        exchange.getRequestURI() + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    byte[] body = answer.getBytes(UTF_8);
    exchange.sendResponseHeaders(answer.equals(UNAVAILABLE) ? 503 : 200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private static <R> R await(Uni<R> call) {
    return call.await().atMost(PATIENCE);
  }

  private static String vpcs(String id, String token) {
    return "<DescribeVpcsResponse><vpcSet>%s</vpcSet><nextToken>%s</nextToken></DescribeVpcsResponse>"
        .formatted(id.isEmpty() ? "" : "<item><vpcId>" + id + "</vpcId></item>", token);
  }

  private static String query(String action, String result) {
    return "<%1$sResponse><%1$sResult>%2$s</%1$sResult></%1$sResponse>".formatted(action, result);
  }

  private Uni<DescribeVpcsResponse> describeVpcs() {
    return calls.ec2(
        ACCOUNT,
        AwsCalls.READ,
        "DescribeVpcs",
        ec2 -> ec2.describeVpcs(r -> r.filters(AwsCalls.filter("state", "available"))));
  }

  @Test
  void aListGoesOnAfterAnEmptyPageAndRepeatsOnlyAFailedPage() {
    answers = List.of(vpcs("vpc-1", "a"), vpcs("", "b"), UNAVAILABLE, vpcs("vpc-2", ""));

    assertThat(await(describeVpcs()).vpcs()).map(Vpc::vpcId).containsExactly("vpc-1", "vpc-2");

    assertThat(requests).allMatch(request -> request.contains("Filter.1.Value.1=available"));
    assertThat(requests)
        .map(request -> request.replaceFirst(".*NextToken=(.).*|.*", "$1"))
        .containsExactly("", "a", "b", "b");
  }

  @Test
  void aCallThatIsMadeAgainBeginsWithTheFirstPage() {
    answers = List.of(vpcs("vpc-1", "a"), vpcs("vpc-2", ""), vpcs("vpc-3", ""));
    Uni<DescribeVpcsResponse> call = describeVpcs();
    await(call);

    assertThat(await(call).vpcs()).map(Vpc::vpcId).containsExactly("vpc-3");
    assertThat(requests.get(2)).doesNotContain("NextToken");
  }

  @Test
  void iamNamesItsTokenMarkerInBothDirections() {
    String page =
        "<AttachedPolicies><member><PolicyName>%s</PolicyName></member></AttachedPolicies>%s";
    answers =
        List.of(
            query("ListAttachedRolePolicies", page.formatted("one", "<Marker>m</Marker>")),
            query("ListAttachedRolePolicies", page.formatted("two", "")));

    var all =
        await(
            calls.iam(
                ACCOUNT,
                AwsCalls.READ,
                "ListAttachedRolePolicies",
                iam -> iam.listAttachedRolePolicies(r -> r.roleName("nodes"))));

    assertThat(all.attachedPolicies()).map(one -> one.policyName()).containsExactly("one", "two");
    assertThat(requests.get(1)).contains("Marker=m");
  }

  @Test
  void aRequestForOneItemEndsWithTheFirstItem() {
    String action = "DescribeScalingActivities";
    answers =
        List.of(
            query(action, "<Activities/><NextToken>a</NextToken>"),
            query(
                action,
                "<Activities><member><ActivityId>newest</ActivityId></member></Activities>"
                    + "<NextToken>b</NextToken>"));

    var found =
        await(
            calls.autoScaling(
                ACCOUNT,
                AwsCalls.READ,
                action,
                client -> client.describeScalingActivities(r -> r.maxRecords(1))));

    assertThat(found.activities()).map(one -> one.activityId()).containsExactly("newest");
    assertThat(requests).hasSize(2);
  }

  @Test
  void aListWithoutEndFailsInsteadOfLookingComplete() {
    AtomicInteger pages = new AtomicInteger();
    Uni<DescribeVpcsResponse> endless =
        AwsPages.whole(
            "DescribeVpcs",
            () ->
                CompletableFuture.completedFuture(
                    DescribeVpcsResponse.builder()
                        .nextToken("page-" + pages.incrementAndGet())
                        .build()),
            page -> Uni.createFrom().completionStage(page).emitOn(scheduler));

    assertThatThrownBy(() -> await(endless))
        .isInstanceOf(CloudException.class)
        .hasMessageContaining("DescribeVpcs: AWS returned more than 200 pages of results");
    assertThat(pages).hasValue(AwsPages.MOST_PAGES);
  }

  @Test
  void anInstanceTypeIsNamedAndNotSearchedFor() {
    answers =
        List.of(
            "<DescribeInstanceTypesResponse><instanceTypeSet><item><instanceType>m99.large"
                + "</instanceType></item></instanceTypeSet></DescribeInstanceTypesResponse>");

    assertThat(await(InstanceTypes.find(calls, ACCOUNT, "m99.large"))).isPresent();

    assertThat(requests.getFirst()).contains("InstanceType.1=m99.large").doesNotContain("Filter");
  }
}
