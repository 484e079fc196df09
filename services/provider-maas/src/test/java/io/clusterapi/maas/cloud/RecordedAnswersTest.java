package io.clusterapi.maas.cloud;

import static io.clusterapi.maas.lifecycle.MaasClusterController.ACCOUNT;
import static io.clusterapi.provider.driver.Inheritance.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.maas.cloud.RecordedMaas.Exchange;
import io.clusterapi.maas.planning.Params;
import io.clusterapi.maas.planning.PartKinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.contract.PretendTime;
import io.clusterapi.provider.driver.Absences;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Our client and drivers with the answers of a real MAAS. The numbers are lines of the recording.
 */
@Tag("ci")
class RecordedAnswersTest {
  /** Words of each recorded failure, as the client reports it. */
  private static final Map<String, Category> FAILURES =
      Map.of(
          "unknown API key", Category.CREDENTIALS_REFUSED,
          "correct the clocks|reserved for admin users|may be locked", Category.UNAUTHORIZED,
          "matches the given query|Unknown API endpoint", Category.NOT_FOUND,
          "(nope'?|'latetag')\\. Correct the name|commission a matching machine|enlarge the subnet",
              Category.NO_CAPACITY,
          "Cannot set|Can't|not a valid distro_series", Category.NOT_YET,
          "Failed to render preseed", Category.INVALID,
          "BMC does not answer", Category.UNKNOWN_OUTCOME);

  @AutoClose private final RecordedMaas maas = new RecordedMaas();
  private final MaasClient client = maas.newClient();
  private final PretendTime time = new PretendTime();
  private final MachineDriver machines =
      new MachineDriver(
          client, null, new ReleasePolicy(true, true), SteadyClock.with(time.clock()));
  private List<Exchange> recording;

  @BeforeEach
  void load() throws IOException {
    recording = RecordedMaas.load("provider");
    // Only the ordinary user's answer was recorded.
    JsonNode whoami = line(357).answer().deepCopy();
    whoami.withObject("/json").put("username", "capi");
    maas.serve(new Exchange("GET", line(357).path(), whoami));
  }

  private Exchange line(int number) {
    return recording.get(number - 1);
  }

  @Test
  void everyAnswerIsReadOrClassified() throws IOException {
    List<Exchange> all = new ArrayList<>(recording);
    all.addAll(RecordedMaas.load("side-by-side"));
    all.removeIf(exchange -> exchange.path().endsWith("/user-data"));
    assertThat(all).hasSize(491);
    for (Exchange exchange : all) {
      maas.serve(exchange);
      if (exchange.status() < 300) {
        assertThat(send(exchange)).as(exchange.path()).isEqualTo(exchange.json());
        continue;
      }

      CloudFailure failure =
          catchThrowableOfType(CloudException.class, () -> send(exchange)).failure();
      assertThat(FAILURES.keySet())
          .filteredOn(words -> Pattern.compile(words).matcher(failure.message()).find())
          .map(FAILURES::get)
          .as(failure.message())
          .containsExactly(failure.category());
    }
  }

  /** Uses a new client, because a rejected key or the rate limit would pause a shared one. */
  private JsonNode send(Exchange exchange) {
    try (MaasClient fresh = maas.newClient()) {
      return send(fresh, exchange);
    }
  }

  private static JsonNode send(MaasClient client, Exchange exchange) {
    return await(
        switch (exchange.method()) {
          case "GET" -> client.get(ACCOUNT, "Call", exchange.path(), Form.NONE);
          case "PUT" -> client.put(ACCOUNT, "Call", exchange.path(), Form.NONE);
          case "POST" -> client.post(ACCOUNT, "Call", exchange.path(), Form.NONE);
          default -> client.delete(ACCOUNT, "Call", exchange.path());
        });
  }

  @ParameterizedTest
  @CsvSource({
    "17, yr8cdw, PENDING, Deploying",
    "19, yr8cdw, READY, 10.31.0.224",
    "108, xfxqhs, BROKEN, Installation failed",
    "143, w3gp4f, BROKEN, deployInMemory",
    "162, 7bnhp6, READY, powered off",
    "218, bhsk4q, BROKEN, exit rescue mode",
    "234, bhsk4q, READY, 10.31.0.230",
    "274, ggep8m, BROKEN, keeps trying to release",
    "329, a6ywmp, GONE, not by this provider"
  })
  void aRecordedMachineIsUnderstood(int number, String id, Presence presence, String words) {
    maas.serve(
        line(number).at("machines/?id=" + id),
        line(338).at(line(338).path() + "&id=a6ywmp"),
        line(391).at(line(391).path() + "&id=bhsk4q"));
    String mark =
        line(number)
            .json()
            .valueStream()
            .map(HostView::new)
            .filter(host -> host.id().equals(id))
            .findFirst()
            .orElseThrow()
            .mark();
    PartWatchRequest part =
        new PartWatchRequest(
            ACCOUNT,
            PartKinds.MACHINE,
            mark,
            PartKinds.KEY_MACHINE,
            id,
            PartPhase.READY,
            Map.of(),
            "{}",
            Map.of(),
            0);

    Sighting seen = await(machines.observe(ACCOUNT, List.of(part))).getFirst();

    assertThat(seen.presence()).isEqualTo(presence);
    assertThat(seen.message() + seen.attributes()).contains(words);
  }

  @Test
  void theOtherUsersRunningMachineIsNotReleased() {
    maas.serve(line(338), line(339), line(340));
    PartTry attempt =
        attempt(new HostView(line(339).json()).mark(), PartRequest.Verb.DELETE, Map.of());
    assertThatThrownBy(() -> await(machines.delete(attempt, "a6ywmp")))
        .hasMessageContaining("already released");
    time.advance(Absences.BELIEVED_AFTER);

    assertThat(await(machines.delete(attempt, "a6ywmp"))).isEqualTo(PartOutcome.gone());
    assertThat(maas.writes()).isEmpty();
  }

  @Test
  void aMachineWhoseErasureFailedIsErasedAgain() {
    HostView failed = new HostView(line(274).json().get(0));
    Exchange erasing =
        recording.stream()
            .filter(one -> one.path().equals("machines/ggep8m/?op=release"))
            .findFirst()
            .orElseThrow();
    maas.serve(line(274).at("machines/?agent_name=" + failed.mark()), erasing);

    PartOutcome outcome =
        await(machines.delete(attempt(failed.mark(), PartRequest.Verb.DELETE, Map.of()), "ggep8m"));

    assertThat(maas.writes())
        .singleElement()
        .asString()
        .endsWith("&erase=true&secure_erase=true&quick_erase=false");
    assertThat(outcome.attributes()).containsEntry(PartKinds.ERASING, "true");
    assertThat(outcome.attributes().get(PartKinds.RELEASE_FAILURE)).contains("Failed to erase");
  }

  @Test
  void theAddressOfAReleasedMachineIsNotWrittenBack() {
    configureName(line(439));
    assertThat(maas.writes()).containsExactly("dnsresources/3/ ip_addresses=&address_ttl=10");
  }

  @Test
  void aReservationIsFreedBeforeItLeavesTheName() {
    configureName(line(442));
    assertThat(maas.writes())
        .containsExactly(
            "ipaddresses/?op=release ip=10.31.0.224",
            "dnsresources/3/ ip_addresses=&address_ttl=10");
  }

  private void configureName(Exchange name) {
    maas.serve(name, line(435), line(441), line(443));
    Params.DnsName wanted =
        new Params.DnsName(
            name.json().path("fqdn").asText(), List.of("10.31.0.224"), List.of("yr8cdw"));
    await(
        new DnsNameDriver(client)
            .configure(
                attempt(
                    DnsNameDriver.owners(name.json()).getFirst(), PartRequest.Verb.UPDATE, wanted),
                "3"));
  }

  @Test
  void aNameWithoutOurRecordIsNotDeleted() {
    maas.serve(line(439), line(446));
    PartTry attempt = attempt("another-uid", PartRequest.Verb.DELETE, Map.of());
    assertThatThrownBy(() -> await(new DnsNameDriver(client).delete(attempt, "3")))
        .hasMessageContaining("no longer has its ownership TXT record");
    assertThat(maas.writes()).isEmpty();
  }

  @Test
  void anUnfinishedUploadIsAwaited() {
    maas.serve(line(343), line(360));
    assertThatThrownBy(
            () -> await(new ImageCatalog(client).require(ACCOUNT, "ubuntu-2404-kube-v1.35.1")))
        .hasMessageContaining("is incomplete");
  }

  private static PartTry attempt(String mark, PartRequest.Verb verb, Object parameters) {
    PartOwner owner = new PartOwner(mark, "Owner", "default", "first", "first");
    return new PartTry(
        null,
        new PartRequest(
            verb,
            owner,
            ACCOUNT,
            "key",
            "kind",
            null,
            Mapper.valueToTree(parameters).toString(),
            Map.of(),
            false,
            1,
            false),
        "token",
        1);
  }
}
