package io.clusterapi.machine.operation;

import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.machine.planning.set.TemplateCheck;
import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.usage.Usage;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.unchecked.Unchecked;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/**
 * Tries until no template is known to be missing. A service that does not answer stops no repair.
 */
@ApplicationScoped
class FindTemplates implements OperationHandler {
  private final ServiceClient services;

  FindTemplates(ServiceClient services) {
    this.services = services;
  }

  @Override
  public String type() {
    return TemplateCheck.OPERATION;
  }

  @Override
  public boolean writesOutside(OperationIntent intent) {
    return false;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return Uni.createFrom()
        .item(
            Unchecked.supplier(() ->
                Mapper.json().readValue(attempt.intent().request(), TemplateCheck.Request.class)))
        .onItem()
        .transformToMulti(request -> Multi.createFrom().iterable(request.templates()))
        .call(template -> check(template, attempt))
        .collect()
        .last()
        .replaceWith(OperationResult::done);
  }

  private Uni<?> check(UsedObject template, OperationTry attempt) {
    Kind kind =
        Kinds.findByArgument(template.kind())
            .filter(Usage::isTemplate)
            .filter(known -> !ForeignKinds.isForeign(known.group(), known.kind()))
            .orElse(null);
    if (kind == null) {
      return Uni.createFrom().voidItem();
    }
    // A further try follows only on a missing template, and silence does not bring that back.
    return services
        .find(kind, kind.storageVersion(), template.namespace(), template.name())
        .map(Optional::isPresent)
        .onFailure(_ -> attempt.attempt() <= 1)
        .recoverWithItem(true)
        .onFailure(ServiceClient.Failure.class)
        .transform(failure ->
            OperationFailure.transientProblem(
                failure.problem().name(), failure.getMessage(), failure))
        .invoke(exists -> {
          if (!exists) {
            throw OperationFailure.transientProblem(
                "WaitingForTemplate",
                ("%s %s does not exist, so replacement Machines cannot be created, and no Machine is"
                        + " deleted for now. Apply the template, or correct the reference")
                    .formatted(template.kind(), template.name()),
                null);
          }
        });
  }
}
