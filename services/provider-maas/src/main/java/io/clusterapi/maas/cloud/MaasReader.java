package io.clusterapi.maas.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.maas.planning.MaasCheck;
import io.clusterapi.provider.check.CloudReader;
import io.clusterapi.provider.check.ResourceSearch;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Answers the questions of a check. MAAS has one key for all clusters. */
public record MaasReader(MaasClient maas) implements CloudReader {
  @Override
  public List<ResourceSearch> searches(Account account, String cluster) {
    return List.of(
        ResourceSearch.ofHosts("machines", new MaasHostInventory(maas, account), account, cluster),
        new ResourceSearch("DNS names", () -> findNames(account, cluster)));
  }

  @Override
  public Uni<?> read(Account account, Query<?> query) {
    if (query instanceof MaasCheck.FindImage wanted) {
      return new ImageCatalog(maas).findOrSuggest(account, wanted.name());
    }
    if (query instanceof MaasCheck.Machines wanted) {
      return stock(account, wanted);
    }
    return new CurrentUser(maas).read(account);
  }

  private Uni<MaasCheck.Stock> stock(Account account, MaasCheck.Machines wanted) {
    ImageCatalog images = new ImageCatalog(maas);
    return Uni.combine()
        .all()
        .unis(
            readEach(wanted.filters(), filter -> listReady(account, filter)),
            readEach(wanted.images(), name -> images.find(account, name)),
            vmHosts(account))
        .with(MaasCheck.Stock::new);
  }

  private static <K, V> Uni<Map<K, V>> readEach(List<K> keys, Function<K, Uni<V>> read) {
    return Multi.createFrom()
        .iterable(keys)
        .onItem()
        .transformToUniAndConcatenate(key -> read.apply(key).map(value -> Map.entry(key, value)))
        .collect()
        .asMap(Map.Entry::getKey, Map.Entry::getValue);
  }

  /** Each listed machine costs MAAS about 40 ms, so MAAS does the filtering. */
  private Uni<MaasCheck.Listing> listReady(Account account, MaasCheck.Filter filter) {
    Form form =
        Form.of("status", "ready")
            .withAll("tags", filter.tags())
            .withIf(!filter.pool().isEmpty(), "pool", filter.pool())
            .withIf(!filter.zone().isEmpty(), "zone", filter.zone());
    return maas.get(account, "Listing ready machines", "machines/", form)
        .map(machines -> new MaasCheck.Listing(machines, Optional.empty()))
        .onFailure(failure -> CloudException.is(failure, Category.NO_CAPACITY))
        .recoverWithItem(failure ->
            new MaasCheck.Listing(
                MissingNode.getInstance(), MaasFailures.findUnknownName(failure.getMessage())));
  }

  /** Releases after 3.7 have no VM hosts, and answer 410. */
  private Uni<JsonNode> vmHosts(Account account) {
    return maas.get(account, "Listing VM hosts", "pods/", Form.NONE)
        .onFailure(failure ->
            CloudException.is(failure, Category.NOT_FOUND)
                || CloudException.is(failure, Category.UNAUTHORIZED))
        .recoverWithItem(MissingNode.getInstance());
  }

  private Uni<List<String>> findNames(Account account, String cluster) {
    return maas.get(account, "Listing DNS names", "dnsresources/", Form.NONE)
        .map(all ->
            all.valueStream()
                .map(one -> one.path("fqdn").asText())
                .filter(name -> name.startsWith(cluster))
                .toList());
  }
}
