package io.clusterapi.cluster.planning.preflight;

import io.clusterapi.model.operations.UpgradeFinding;
import io.clusterapi.model.operations.UpgradeRisk;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.workload.survey.ApiUsage;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds requested APIs that the new version lacks. An API server reports such an API until it
 * restarts. So an API counts as given up when its number of requests has stood still long enough.
 */
public final class RemovedApis {
  private static final int MAX_COUNTS = 100;

  /**
   * @param digest of the numbers of requests at all API servers
   * @param since epoch seconds of the first run that saw these numbers
   */
  public record Count(String digest, long since) {}

  private final PreflightRequest request;
  private final Map<String, ApiUsage> servers;
  private final Instant now;

  /** The use of each API, by server. */
  private final Map<String, Map<String, ApiUsage.Api>> uses = new TreeMap<>();

  /**
   * @param servers the answers, by the name of the server
   */
  public RemovedApis(PreflightRequest request, Map<String, ApiUsage> servers, Instant now) {
    this.request = request;
    this.servers = servers;
    this.now = now;
    servers.forEach((server, usage) ->
        usage
            .apis()
            .forEach(
                api -> uses.computeIfAbsent(api.name(), _ -> new TreeMap<>()).put(server, api)));
  }

  public Map<String, Count> counts() {
    return uses.keySet().stream()
        .limit(MAX_COUNTS)
        .collect(Collectors.toMap(name -> name, this::count));
  }

  public List<UpgradeFinding> judge(Duration quietPeriod) {
    if (!uses.isEmpty()) {
      return uses.keySet().stream().map(name -> judge(name, quietPeriod)).toList();
    }
    String since =
        servers.values().stream()
            .flatMap(usage -> usage.startedAt().stream())
            .max(Comparator.naturalOrder())
            .map(start -> " since " + start)
            .orElse("");
    return List.of(
        UpgradeRisk.APIS.passed(
            "%s received no request for an API that is removed in %s%s"
                .formatted(
                    servers.size() == 1 ? "1 API server has" : servers.size() + " API servers have",
                    request.target(),
                    since)));
  }

  private UpgradeFinding judge(String name, Duration quietPeriod) {
    int removedIn = uses.get(name).values().iterator().next().removedIn();
    String object = "API " + name;
    String found =
        "Kubernetes v1.%d removes this API, but clients have requested it from these API servers: %s"
            .formatted(removedIn, String.join(", ", uses.get(name).keySet()));
    String remedy =
        "Update those clients; the audit log marks their requests with k8s.io/deprecated";
    if (removedIn > Versions.minor(request.target())) {
      return UpgradeRisk.APIS.warning(object, found, remedy);
    }
    Instant since = Instant.ofEpochSecond(count(name).since());
    return count(name).equals(request.counts().get(name)) && !now.isBefore(since.plus(quietPeriod))
        ? UpgradeRisk.APIS.warning(
            object,
            found + ". The API has not been requested since " + since,
            "Make sure that no infrequent job still needs this API")
        : UpgradeRisk.APIS.failed(
            object,
            found,
            "%s. The check stops blocking the upgrade once no client has requested this API for %s"
                .formatted(remedy, quietPeriod.toString().substring(2).toLowerCase(Locale.ROOT)));
  }

  private Count count(String name) {
    StringBuilder numbers = new StringBuilder();
    uses.get(name)
        .forEach((server, api) ->
            numbers.append(List.of(server, servers.get(server).startedAt(), api.requests())));
    String digest = ChildNames.token(numbers.toString());
    Count before = request.counts().get(name);
    boolean watched = uses.get(name).values().stream().anyMatch(ApiUsage.Api::watched);
    return before != null && before.digest().equals(digest) && !watched
        ? before
        : new Count(digest, now.getEpochSecond());
  }
}
