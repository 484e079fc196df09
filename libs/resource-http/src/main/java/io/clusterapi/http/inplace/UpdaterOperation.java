package io.clusterapi.http.inplace;

import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.smallrye.mutiny.Uni;

/**
 * A step of an update in place. Its request has only names; each try reads the objects.
 *
 * @param <R> the request
 */
public abstract class UpdaterOperation<R> implements OperationHandler {
  private static final int AT_ONCE = 8;

  private final String type;
  private final Class<R> requestType;
  private final ServiceClient services;

  protected UpdaterOperation(String type, Class<R> requestType, ServiceClient services) {
    this.type = type;
    this.requestType = requestType;
    this.services = services;
  }

  protected abstract Uni<OperationResult> perform(R request, Clones clones, UpdaterClient updater);

  @Override
  public final String type() {
    return type;
  }

  @Override
  public final int atOnce() {
    return AT_ONCE;
  }

  /** No event tells that a cause is repaired, so each failure is tried again. */
  @Override
  public final Uni<OperationResult> run(OperationTry attempt) {
    String namespace = attempt.clusterKey().namespace();
    return perform(
            InPlaceUpdater.read(attempt.intent().request(), requestType),
            new Clones(services, namespace),
            new UpdaterClient(services, namespace))
        .onFailure(cause -> cause instanceof ServiceClient.Failure || cause instanceof Clones.Unfit)
        .transform(cause -> UpdaterClient.failure(cause.getMessage()));
  }
}
