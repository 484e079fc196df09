package io.clusterapi.provider.check;

import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Asks the cloud for one type of a cluster's resources. It uses no stored state, so it also finds
 * what the provider has lost track of.
 *
 * @param type in the plural, for people
 * @param ids returns the IDs or names of those that still exist
 */
public record ResourceSearch(String type, Supplier<Uni<List<String>>> ids) {

  public static ResourceSearch ofHosts(
      String type, HostInventory inventory, Account account, String cluster) {
    return new ResourceSearch(
        type,
        () ->
            Uni.createFrom()
                .item(() -> inventory.list(account))
                .runSubscriptionOn(Infrastructure.getDefaultWorkerPool())
                .map(hosts ->
                    hosts.stream()
                        .filter(host -> host.cluster().name().equals(cluster))
                        .map(CloudSearch.Marked::title)
                        .toList()));
  }

  /** The result has one finding for the search, and one for each resource. */
  Supplier<List<Finding>> start(Answers answers, Site site) {
    Question question = site.question(Subjects.SEARCH, "", "");
    return answers.ask(
        type,
        ids,
        question,
        site,
        false,
        found ->
            Stream.concat(
                    Stream.of(question.passed(type)),
                    found.stream().map(id -> question.field().passed(Subjects.RESOURCE, id)))
                .toList());
  }
}
