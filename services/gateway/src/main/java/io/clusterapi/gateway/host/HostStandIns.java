package io.clusterapi.gateway.host;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.CollectionListener;
import io.clusterapi.gateway.host.client.HostApi;
import io.clusterapi.model.Kind;
import io.clusterapi.model.StandIns;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Creates the {@link StandIns} that the host lacks, one after the other. It never changes or
 * deletes a definition. All methods run on the event loop of the {@link HostApi}.
 */
final class HostStandIns implements CollectionListener {
  private static final Logger LOG = Logger.getLogger(HostStandIns.class);
  private static final String DEFINITIONS =
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  private static final long RETRY_MILLIS = 30_000;

  private final Vertx vertx;
  private final HostApi api;
  private final Map<String, Kind> kinds = new HashMap<>();
  private final Set<String> missing = new LinkedHashSet<>();
  private boolean listed;
  private boolean creating;
  private String lastProblem = "";

  HostStandIns(Vertx vertx, HostApi api, List<Kind> served) {
    this.vertx = vertx;
    this.api = api;
    for (Kind kind : served) {
      kinds.put(kind.resourceName(), kind);
      missing.add(kind.resourceName());
    }
  }

  @Override
  public void onChanged(ObjectNode metadata) {
    missing.remove(CollectionListener.key(metadata));
  }

  @Override
  public void onDeleted(ObjectNode metadata) {
    String name = CollectionListener.key(metadata);
    if (kinds.containsKey(name)) {
      missing.add(name);
      createNext();
    }
  }

  @Override
  public void onListed() {
    listed = true;
    createNext();
  }

  private void createNext() {
    if (!listed || creating || missing.isEmpty()) {
      return;
    }
    creating = true;
    String name = missing.iterator().next();
    missing.remove(name);
    api.send("POST", DEFINITIONS, StandIns.define(kinds.get(name)))
        .onComplete(result -> recordAnswer(name, result.result()));
  }

  /**
   * @param answer null if the host did not answer
   */
  private void recordAnswer(String name, Answer answer) {
    if (answer != null && (answer.ok() || answer.code() == 409)) {
      resume();
      return;
    }
    String problem = answer == null ? "the host cluster does not answer" : answer.message();
    if (!problem.equals(lastProblem)) {
      LOG.warnf(
          "cannot create the placeholder CRD %s, which other tools expect: %s", name, problem);
    }
    lastProblem = problem;
    missing.add(name);
    vertx.setTimer(RETRY_MILLIS, _ -> resume());
  }

  private void resume() {
    creating = false;
    createNext();
  }
}
