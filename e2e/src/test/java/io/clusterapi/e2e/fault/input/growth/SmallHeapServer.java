package io.clusterapi.e2e.fault.input.growth;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.deletion.DeletionGuard;
import io.clusterapi.http.serving.ModelRules;
import io.clusterapi.http.serving.ResourceApi;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.topology.ClassCheck;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * The API of all kinds as a process of its own, for dry runs. Each kind has one stored object. The
 * process prints its port, and ends with its standard input.
 */
final class SmallHeapServer {
  static final String TOKEN = "a-token-for-tests-only";
  static final String STORED = "stored";

  /** With the schemas of all kinds, this is more than an idle service has on its heap. */
  private static final int OTHER_WORK_MIB = 32;

  private SmallHeapServer() {}

  public static void main(String[] arguments) throws IOException {
    byte[][] otherWork = new byte[OTHER_WORK_MIB][1 << 20];
    Vertx vertx = Vertx.vertx();
    ResourceStore store = newStore();
    DeletionGuard withoutUsers =
        new DeletionGuard(
            store,
            _ -> Uni.createFrom().item(List.of()),
            (_, _) -> Uni.createFrom().item(List.of()));
    ResourceApi api =
        new ResourceApi(
            vertx,
            store,
            null,
            "growth",
            Kinds.all(),
            new WithClassCheck(),
            withoutUsers,
            InternalToken.of(TOKEN),
            2 << 20,
            Clock.systemUTC());
    vertx
        .createHttpServer()
        .requestHandler(api::handle)
        .listen(0, "127.0.0.1")
        .onSuccess(server -> System.out.println(server.actualPort()));
    System.in.readAllBytes();
    Reference.reachabilityFence(otherWork);
    vertx.close();
  }

  private static ResourceStore newStore() {
    return (ResourceStore)
        Proxy.newProxyInstance(
            ResourceStore.class.getClassLoader(),
            new Class<?>[] {ResourceStore.class},
            (_, method, given) ->
                switch (method.getName()) {
                  case "find" -> Uni.createFrom().item(find((Kind) given[0], (String) given[2]));
                  case "checkWritable" -> Uni.createFrom().voidItem();
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private static Optional<StoredResource> find(Kind kind, String name) {
    if (!name.equals(STORED)) {
      return Optional.empty();
    }
    ObjectNode object = Samples.of(kind, name);
    object.withObject("/metadata").put("resourceVersion", "1").put("uid", "uid");
    return Optional.of(new StoredResource(kind, "uid", Samples.NAMESPACE, name, "", 1, object));
  }

  /** Checks templates, variables and patches of a ClusterClass, as cluster-svc does. */
  private static final class WithClassCheck extends ModelRules {
    @Override
    public Uni<ObjectNode> completed(Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
      if (kind.kind().equals("ClusterClass")) {
        admit(kind, object, existing, FieldValidation.IGNORE);
        List<FieldError> errors =
            ClassCheck.problems(Mapper.value(object.path("spec"), ClusterClassSpec.class));
        if (!errors.isEmpty()) {
          throw new AdmissionRefused(kind, STORED, AdmissionRefused.Reason.INVALID, errors);
        }
      }
      return Uni.createFrom().item(object);
    }
  }
}
