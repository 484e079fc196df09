package io.clusterapi.simulator.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.clusterapi.simulator.cloud.Ledger;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.cloud.ResourceKey;
import io.clusterapi.simulator.cloud.Scope;
import io.clusterapi.simulator.cloud.World;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * {@code GET /resources}: the ledger's live resources; those of AWS and Azure with their documents.
 */
public record ResourceReport(World world, Ledger ledger) implements CloudApi {
  /** A signed request is for a bucket of this name. */
  @Override
  public boolean serves(CloudRequest request) {
    return request.method().equals("GET")
        && request.path().equals("/resources")
        && request.query().isEmpty()
        && !request.headers().containsKey("authorization");
  }

  @Override
  public CompletionStage<CloudResponse> answer(CloudRequest request) {
    ArrayNode report = JsonNodeFactory.instance.arrayNode();
    for (LedgerEntry entry : ledger.live()) {
      ResourceKey key = keyOf(entry);
      var item = report.addObject().put("cloud", entry.cloud()).put("type", entry.type());
      world.read(view -> view.find(key)).ifPresent(found -> item.set("shown", found.shown()));
    }
    return CompletableFuture.completedFuture(
        new CloudResponse(200, "application/json", report.toString(), Map.of()));
  }

  /** Azure's keys have no region, and ignore case. */
  private static ResourceKey keyOf(LedgerEntry entry) {
    return entry.cloud().equals("azure")
        ? new ResourceKey(
            new Scope(entry.cloud(), entry.account(), ""),
            entry.type().toLowerCase(Locale.ROOT),
            entry.id().toLowerCase(Locale.ROOT))
        : new ResourceKey(
            new Scope(entry.cloud(), entry.account(), entry.region()), entry.type(), entry.id());
  }
}
