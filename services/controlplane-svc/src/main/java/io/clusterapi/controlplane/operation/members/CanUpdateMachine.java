package io.clusterapi.controlplane.operation.members;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.machines.ConfigsInQuestion;
import io.clusterapi.controlplane.planning.members.InPlaceUpdates;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.inplace.Clones;
import io.clusterapi.http.inplace.HookObjects;
import io.clusterapi.http.inplace.UpdaterClient;
import io.clusterapi.http.inplace.UpdaterOperation;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.loop.plan.InPlaceUpdater.Verdict;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.move.YoungerHost;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;

/** Asks whether a Machine can take its control plane's spec in place. */
@Singleton
class CanUpdateMachine extends UpdaterOperation<InPlaceUpdates.Question> {
  private final Clock clock;

  CanUpdateMachine(ServiceClient services, Clock clock) {
    super(InPlaceUpdates.ASK, InPlaceUpdates.Question.class, services);
    this.clock = clock;
  }

  /**
   * The infrastructure machine before and after the change.
   *
   * @param obstacle why no extension can make that change in place; empty if none is known
   */
  private record HostChange(ObjectNode current, ObjectNode desired, String obstacle) {}

  @Override
  protected Uni<OperationResult> perform(
      InPlaceUpdates.Question request, Clones clones, UpdaterClient updater) {
    return UpdaterClient.toResult(
        clones
            .read(KubeadmControlPlane.class, request.controlPlane())
            .map(tree -> Mapper.fromTree(tree, KubeadmControlPlane.class))
            .invoke(controlPlane -> {
              if (controlPlane.getMetadata().getGeneration() != request.generation()) {
                throw UpdaterClient.failure(
                    "the KubeadmControlPlane was edited while its Machine was being checked for an in-place update");
              }
            })
            .chain(controlPlane ->
                clones
                    .readAll(Machine.class, request.machine())
                    .chain(stored -> ask(controlPlane, stored, clones, updater))));
  }

  private Uni<Verdict> ask(
      KubeadmControlPlane controlPlane, HookObjects stored, Clones clones, UpdaterClient updater) {
    if (stored.bootstrap().isEmpty()) {
      throw new Clones.Unfit("the Machine has no bootstrap configuration");
    }
    ObjectNode config = stored.bootstrap().get();
    ConfigsInQuestion specs =
        ConfigsInQuestion.of(Mapper.fromTree(config, KubeadmConfig.class).getSpec(), controlPlane);
    ObjectNode machine = stored.owner().deepCopy();
    machine.withObjectProperty("spec").put("version", controlPlane.getSpec().version);
    boolean adopted = machine.at("/metadata/annotations").has(YoungerHost.ADOPTED);
    return previewChange(
            stored.infrastructure(),
            controlPlane.getSpec().machineTemplate.spec.infrastructureRef,
            clones)
        .chain(host ->
            updater.ask(
                new HookObjects(
                    stored.owner(),
                    host.current(),
                    Optional.of(config.deepCopy().set("spec", specs.current()))),
                new HookObjects(
                    machine,
                    host.desired(),
                    Optional.of(config.deepCopy().set("spec", specs.desired()))),
                adopted ? InPlaceUpdater.ADOPTED : host.obstacle(),
                Uni.createFrom().voidItem(),
                clock));
  }

  private static Uni<HostChange> previewChange(
      ObjectNode host, ContractVersionedObjectReference template, Clones clones) {
    Function<String, Uni<HostChange>> replacement =
        obstacle ->
            clones
                .previewReplacement(host, Mapper.valueToTree(template))
                .map(desired -> new HostChange(host, desired, obstacle));
    if (!template.kind.equals(host.path("kind").asText() + "Template")) {
      return replacement.apply(
          "the control plane's infrastructure template is for a different kind of infrastructure"
              + " machine than this Machine has");
    }
    return Uni.combine()
        .all()
        .unis(clones.previewDefaults(host), clones.previewCloning(host, template.name))
        .with((current, desired) ->
            new HostChange(current.set("metadata", desired.get("metadata")), desired, ""))
        .onFailure(UpdaterClient::isRejection)
        .recoverWithUni(rejection -> replacement.apply(rejection.getMessage()));
  }
}
