package io.clusterapi.provider.part;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.part.PartRequest.Input;
import io.clusterapi.provider.part.PartRequest.Verb;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Builds the requests of the operations on one owner's parts. */
public final class PartRequests {
  private final PartOwner owner;
  private final Account account;
  private final Map<String, PartState> parts;

  /**
   * @param parts by key; later changes count
   */
  PartRequests(PartOwner owner, Account account, Map<String, PartState> parts) {
    this.owner = owner;
    this.account = account;
    this.parts = parts;
  }

  /** The request with which a stored part would be deleted. */
  public static PartRequest ofDeletion(
      PartOwner owner, Account account, Parts parts, PartState part) {
    return new PartRequests(owner.owning(parts), account, parts.parts())
        .request(Verb.DELETE, part, part.inputs().keySet().stream());
  }

  /**
   * @param inputs keys of the parts whose present state the driver gets
   */
  OperationIntent intent(Verb verb, PartState part, Stream<String> inputs) {
    return new OperationIntent(
        part.operation(),
        owner.uid(),
        PartGraph.OPERATION_TYPE + ":" + name(verb),
        ChildNames.token(owner.mark(), part.key(), Integer.toString(part.incarnation())),
        json(request(verb, part, inputs)));
  }

  String operationId(Verb verb, PartState part) {
    return owner.uid() + ":" + name(verb) + ":" + part.key() + ":" + part.serial();
  }

  static PartRequest sentBy(OperationState operation) {
    return PartChanges.read(operation.intent().request(), PartRequest.class);
  }

  private PartRequest request(Verb verb, PartState part, Stream<String> keys) {
    Map<String, Input> inputs = new HashMap<>();
    keys.map(parts::get)
        .filter(input -> input != null && input.id() != null)
        .forEach(input -> inputs.put(input.key(), new Input(input.id(), input.attributes())));
    part.inputs().forEach((key, id) -> inputs.putIfAbsent(key, new Input(id, Map.of())));
    return new PartRequest(
        verb,
        owner,
        account,
        part.key(),
        part.kind(),
        part.id(),
        part.parameters(),
        inputs,
        part.adopted(),
        part.serial(),
        part.uncertain(),
        part.unclaimed(),
        part.removedTags(),
        part.obtained());
  }

  private static String name(Verb verb) {
    return verb.name().toLowerCase(Locale.ROOT);
  }

  private static String json(PartRequest request) {
    try {
      return Mapper.json().writeValueAsString(request);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize a cloud resource request", e);
    }
  }
}
