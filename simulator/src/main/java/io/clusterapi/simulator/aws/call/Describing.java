package io.clusterapi.simulator.aws.call;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What EC2's describe actions have in common: by ids, by filters, page by page.
 *
 * @param type what is described
 * @param ids the parameter with the list of ids
 * @param set the element with the answer's list
 * @param filters the filters the action knows, on the stored document
 * @param document what one resource is shown as
 */
public record Describing(
    ResourceType type,
    String ids,
    String set,
    Filters filters,
    BiFunction<Call, Resource, ObjectNode> document)
    implements Function<Call, ObjectNode> {

  public static Describing of(ResourceType type, String ids, String set, Filters filters) {
    return new Describing(type, ids, set, filters, (_, resource) -> resource.shown());
  }

  @Override
  public ObjectNode apply(Call call) {
    Pages page = page(call);
    ObjectNode answer = Documents.object(set, Documents.array());
    page.resources()
        .forEach(resource -> Documents.list(answer, set).add(document.apply(call, resource)));
    page.next().ifPresent(token -> answer.put("nextToken", token));
    return answer;
  }

  /** The resources a call asks for. EC2 cuts the page first, and filters it afterwards. */
  public Pages page(Call call) {
    List<String> wanted = call.parameters().list(ids);
    List<Resource> found = new ArrayList<>();
    if (!wanted.isEmpty()) {
      wanted.stream().distinct().forEach(id -> found.add(call.require(type, id)));
    } else if (call.parameters().has("MaxResults")) {
      found.addAll(Pages.listFromToken(call, type));
    } else {
      found.addAll(filters.candidates(call, type));
    }
    Pages page = Pages.ofEc2(call, found);
    return new Pages(filters.apply(call, page.resources()), page.next());
  }
}
