package io.clusterapi.maas.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.maas.planning.MaasCheck;
import io.clusterapi.provider.check.CloudReader;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;

/** Answers the questions of a check. MAAS has one key for all clusters. */
public record MaasReader(MaasClient maas) implements CloudReader {
  @Override
  public Uni<?> read(Account account, Query<?> query) {
    if (query instanceof MaasCheck.FindImage wanted) {
      Image image = Image.parse(wanted.name());
      return maas.get(account, "Listing images", "boot-resources/", Form.NONE)
          .map(Image::parseAll)
          .map(all -> new MaasCheck.FoundImage(all.contains(image), image.findMixUp(all)));
    }
    return maas.get(account, "Listing machines", "machines/", Form.NONE)
        .flatMap(machines -> vmHosts(account).map(hosts -> new MaasCheck.Stock(machines, hosts)));
  }

  /** Releases after 3.7 have no VM hosts, and answer 410. */
  private Uni<JsonNode> vmHosts(Account account) {
    return maas.get(account, "Listing VM hosts", "pods/", Form.NONE)
        .onFailure(
            failure ->
                CloudException.is(failure, Category.NOT_FOUND)
                    || CloudException.is(failure, Category.UNAUTHORIZED))
        .recoverWithItem(MissingNode.getInstance());
  }
}
