package io.clusterapi.machine.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.inplace.Clones;
import io.clusterapi.http.inplace.HookObjects;
import io.clusterapi.http.inplace.UpdaterClient;
import io.clusterapi.http.inplace.UpdaterOperation;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.machine.planning.machine.MachineUpdate;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.util.List;

/**
 * Writes the new specs and upstream's mark to a Machine's infrastructure machine and bootstrap
 * configuration. A second try writes the same.
 */
@Singleton
class PrepareUpdate extends UpdaterOperation<MachineUpdate.Target> {
  PrepareUpdate(ServiceClient services) {
    super(MachineUpdate.PREPARE, MachineUpdate.Target.class, services);
  }

  @Override
  protected Uni<OperationResult> perform(
      MachineUpdate.Target request, Clones clones, UpdaterClient updater) {
    return clones
        .readAll(Machine.class, request.machine())
        .chain(objects ->
            prepareHost(objects, request, clones)
                .call(() ->
                    objects.bootstrap().isEmpty()
                        ? Uni.createFrom().voidItem()
                        : rewrite(
                            objects.bootstrap().get(),
                            request.bootstrapTemplate(),
                            objects.owner(),
                            clones)));
  }

  /**
   * A second edit of a control plane may have removed the template. Then the host keeps its spec,
   * and the control plane finds the Machine outdated again.
   */
  private static Uni<OperationResult> prepareHost(
      HookObjects objects, MachineUpdate.Target target, Clones clones) {
    return rewrite(objects.infrastructure(), target.hostTemplate(), objects.owner(), clones)
        .replaceWith(OperationResult.done())
        .onFailure(cause ->
            cause instanceof Clones.Unfit
                && objects.owner().at("/metadata/labels").has(Labels.CONTROL_PLANE))
        .recoverWithUni(() ->
            rewrite(objects.infrastructure(), null, objects.owner(), clones)
                .replaceWith(OperationResult.of(MachineUpdate.HOST_UNCHANGED)));
  }

  /**
   * @param template as {@code Kind.group/name}; null keeps the spec
   */
  private static Uni<ObjectNode> rewrite(
      ObjectNode clone, String template, JsonNode machine, Clones clones) {
    Uni<ObjectNode> change =
        template == null
            ? Uni.createFrom().item(clone.objectNode())
            : clones.findPatch(clone, template.substring(template.indexOf('/') + 1));
    return change.chain(patch -> {
      patch.withObject("/metadata/annotations").put(InPlaceMarks.IN_PROGRESS, "");
      for (String label : List.of(Labels.SET, Labels.TEMPLATE_HASH)) {
        patch.withObject("/metadata/labels").set(label, machine.at("/metadata/labels").get(label));
      }
      return clones.write(clone, patch);
    });
  }
}
