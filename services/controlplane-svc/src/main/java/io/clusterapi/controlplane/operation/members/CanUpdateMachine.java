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
import io.clusterapi.loop.plan.InPlaceUpdater.Verdict;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.Machine;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Asks whether a Machine can take its control plane's spec in place. */
@Singleton
class CanUpdateMachine extends UpdaterOperation<InPlaceUpdates.Question> {
  CanUpdateMachine(ServiceClient services) {
    super(InPlaceUpdates.ASK, InPlaceUpdates.Question.class, services);
  }

  @Override
  protected Uni<OperationResult> perform(
      InPlaceUpdates.Question request, Clones clones, UpdaterClient updater) {
    return UpdaterClient.toResult(
        clones
            .read(KubeadmControlPlane.class, request.controlPlane())
            .map(tree -> Mapper.fromTree(tree, KubeadmControlPlane.class))
            .invoke(
                controlPlane -> {
                  if (controlPlane.getMetadata().getGeneration() != request.generation()) {
                    throw UpdaterClient.failure(
                        "the control plane changed during the in-place update check");
                  }
                })
            .chain(
                controlPlane ->
                    clones
                        .readAll(Machine.class, request.machine())
                        .chain(stored -> ask(controlPlane, stored, clones, updater))));
  }

  private static Uni<Verdict> ask(
      KubeadmControlPlane controlPlane, HookObjects stored, Clones clones, UpdaterClient updater) {
    ContractVersionedObjectReference template =
        controlPlane.getSpec().machineTemplate.spec.infrastructureRef;
    ObjectNode host = stored.infrastructure();
    if (!template.kind.equals(host.path("kind").asText() + "Template")
        || stored.bootstrap().isEmpty()) {
      throw new Clones.Unfit(
          "the Machine's infrastructure or bootstrap kind differs from the control plane's"
              + " template");
    }
    ObjectNode config = stored.bootstrap().get();
    ConfigsInQuestion specs =
        ConfigsInQuestion.of(Mapper.fromTree(config, KubeadmConfig.class).getSpec(), controlPlane);
    ObjectNode machine = stored.owner().deepCopy();
    machine.withObjectProperty("spec").put("version", controlPlane.getSpec().version);
    return Uni.combine()
        .all()
        .unis(clones.previewDefaults(host), clones.previewCloning(host, template.name))
        .withUni(
            (current, desired) ->
                updater.ask(
                    new HookObjects(
                        stored.owner(),
                        current.set("metadata", desired.get("metadata")),
                        Optional.of(config.deepCopy().set("spec", specs.current()))),
                    new HookObjects(
                        machine,
                        desired,
                        Optional.of(config.deepCopy().set("spec", specs.desired())))));
  }
}
