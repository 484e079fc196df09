package io.clusterapi.simulator.vsphere;

import io.clusterapi.simulator.cloud.PageCuts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Cuts a result of RetrievePropertiesEx into two pages, as vCenter may whatever {@code maxObjects}
 * says. No page is empty: the protocol demands an object in each.
 */
final class Continuations {
  private final PageCuts<List<Element>> cuts = new PageCuts<>();

  /** The first page of a call's answer. */
  List<Element> cut(Element call, List<Element> answer) {
    if (!call.name().equals("RetrievePropertiesEx")) {
      return answer;
    }
    Element result = answer.getFirst();
    List<Element> objects = result.all("objects");
    if (objects.size() < 2 || !cuts.isDue(call.at("specSet.propSet.type"))) {
      return answer;
    }
    int half = objects.size() / 2;
    List<Element> rest = page(result.at("token"), objects.subList(half, objects.size()));
    return page(cuts.keep(rest), objects.subList(0, half));
  }

  /** The second page, if the call asks for one. */
  Optional<List<Element>> findRest(Element call) {
    return call.name().equals("ContinueRetrievePropertiesEx")
        ? cuts.find(call.at("token"))
        : Optional.empty();
  }

  private static List<Element> page(String token, List<Element> objects) {
    List<Element> content = new ArrayList<>(objects);
    if (!token.isEmpty()) {
      content.addFirst(Element.text("token", token));
    }
    return List.of(Element.of("returnval", "", content));
  }
}
