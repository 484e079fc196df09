package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.FoundScaleSet.Step;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.azure.planning.RoleAssignment;
import io.clusterapi.azure.planning.ScaleSet;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.clusterapi.provider.secret.BootstrapData;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a scale set. Each try takes one step, and the observer reports a drift while another is
 * due. Each write carries the ETag that was read, so a stale capacity ends no instance.
 */
final class ScaleSetDriver implements PartDriver {
  private static final ArmType TYPE = ArmType.SCALE_SET;
  private static final int READ_TOGETHER = 4;
  private static final String OS_PROFILE = "/properties/virtualMachineProfile/osProfile";

  private final ArmCalls calls;
  private final BootstrapData bootstrap;

  ScaleSetDriver(ArmCalls calls, BootstrapData bootstrap) {
    this.calls = calls;
    this.bootstrap = bootstrap;
  }

  @Override
  public String kind() {
    return TYPE.part();
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    String id = attempt.parameters(ScaleSet.class).id();
    return calls
        .find(attempt.account(), TYPE, id)
        .map(found -> {
          if (found != null && attempt.request().verb() != Verb.DELETE) {
            requireOwned(found, attempt, id);
          }
          return found != null && isOwned(found, attempt.owner().mark())
              ? Optional.of(id)
              : Optional.empty();
        });
  }

  private static boolean isOwned(ObjectNode found, String owner) {
    return owner.equals(found.path("tags").path(AzureTags.OWNER_UID).asText());
  }

  private static void requireOwned(ObjectNode found, PartTry attempt, String id) {
    if (!isOwned(found, attempt.owner().mark())) {
      throw AzureFailures.taken(id, found);
    }
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    ScaleSet wanted = attempt.parameters(ScaleSet.class);
    if (wanted.model() == null) {
      throw AzureFailures.exception(
          Category.NOT_YET,
          "",
          "Waiting for spec.template.vmSize to be validated before creating the scale set");
    }
    return withAccess(FoundScaleSet.first(wanted), wanted.model(), attempt)
        .invoke(body -> WindowsSetup.addPassword(body.withObject(OS_PROFILE)))
        .flatMap(body -> calls.create(attempt.account(), TYPE, wanted.id(), body))
        .replaceWith(wanted.id());
  }

  private Uni<ObjectNode> withAccess(ObjectNode body, ScaleSet.Model model, PartTry attempt) {
    ObjectNode os = body.withObject(OS_PROFILE);
    return bootstrap
        .read(attempt.owner().namespace(), model.secret())
        .invoke(data -> MachineDriver.addDataAndKey(os, data, model.sshKey()))
        .replaceWith(body);
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return calls
        .get(attempt.account(), TYPE, id)
        .invoke(document -> requireOwned(document, attempt, id))
        .flatMap(document -> withInstances(attempt.account(), id, document))
        .flatMap(found -> untagOrStep(attempt, id, found))
        .replaceWith(PartOutcome.pending(id, Map.of()));
  }

  private Uni<FoundScaleSet> withInstances(Account account, String id, ObjectNode document) {
    return calls.instances(account, id).map(all -> new FoundScaleSet(document, all));
  }

  /**
   * Removes the tags that have left the model. Releases come first, and the try is then repeated.
   */
  private Uni<?> untagOrStep(PartTry attempt, String id, FoundScaleSet found) {
    ScaleSet wanted = attempt.parameters(ScaleSet.class);
    Optional<ObjectNode> untagged = found.without(attempt.removedPaths("tags"::equals));
    if (wanted.model() == null || untagged.isEmpty()) {
      return takeStep(attempt, id, found);
    }
    return found.isAtRest() && found.released(wanted).isEmpty()
        ? calls.replace(attempt.account(), TYPE, id, untagged.get(), found.etag())
        : takeStep(attempt, id, found).onItem().failWith(() -> ArmDriver.busy(id));
  }

  private Uni<?> takeStep(PartTry attempt, String id, FoundScaleSet found) {
    ScaleSet wanted = attempt.parameters(ScaleSet.class);
    Account account = attempt.account();
    return switch (found.next(wanted)) {
      case NOTE_SIZE -> calls.replace(account, TYPE, id, found.withNotedSize(), found.etag());
      case END_RELEASED -> end(account, id, found.released(wanted));
      case WRITE ->
          withAccess(found.changed(wanted), wanted.model(), attempt)
              .flatMap(body -> calls.replace(account, TYPE, id, body, found.etag()));
      case WAIT, NONE -> Uni.createFrom().voidItem();
    };
  }

  private Uni<Void> end(Account account, String id, List<ScaleSet.Member> members) {
    return Multi.createFrom()
        .iterable(members)
        .map(member -> id + "/virtualMachines/" + member.number())
        .onItem()
        .transformToUniAndConcatenate(
            instance -> LimitedCalls.absentIfUnknown(calls.delete(account, TYPE, instance)))
        .onItem()
        .ignoreAsUni();
  }

  /** A read that shows nothing may be older than a new scale set, whose deletion goes ahead. */
  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return calls
        .find(attempt.account(), TYPE, id)
        .flatMap(found ->
            !(found == null ? attempt.mayBeUnlisted() : isOwned(found, attempt.owner().mark()))
                ? Uni.createFrom().item(PartOutcome.gone())
                : calls
                    .delete(attempt.account(), TYPE, id)
                    .map(answer ->
                        answer.status() == 202 ? PartOutcome.going(id) : PartOutcome.gone()));
  }

  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return Multi.createFrom()
        .iterable(parts)
        .onItem()
        .transformToUni(part -> observe(account, part))
        .merge(READ_TOGETHER)
        .collect()
        .asList();
  }

  /** Null if the answer is missing: one scale set must not hide the others. */
  private Uni<Sighting> observe(Account account, PartWatchRequest part) {
    if (!calls.mayListInstances(part.id())) {
      return Uni.createFrom().nullItem();
    }
    Sighting unknown = Sighting.of(part.id(), Presence.UNKNOWN, Map.of());
    return calls
        .find(account, TYPE, part.id())
        .flatMap(document ->
            document == null || !isOwned(document, part.mark())
                ? Uni.createFrom().item(unknown)
                : withInstances(account, part.id(), document).map(found -> judge(part, found)))
        .onFailure(CloudException.class)
        .recoverWithNull();
  }

  private static Sighting judge(PartWatchRequest part, FoundScaleSet found) {
    Step step = ScaleSet.read(part.parameters(), ScaleSet.class).map(found::next).orElse(Step.WAIT);
    ScaleSet.State state = found.state();
    boolean deleting = state.provisioningState().equals("Deleting");
    boolean drifted = !deleting && step != Step.WAIT && step != Step.NONE;
    boolean steady = step == Step.NONE && !found.isChanging();
    // The observer passes on the drift of ready parts only.
    return new Sighting(
        part.id(),
        steady || drifted ? Presence.READY : Presence.PENDING,
        Map.of(
            ScaleSet.STATE,
            Mapper.valueToTree(state).toString(),
            RoleAssignment.PRINCIPAL,
            found.principal()),
        drifted,
        null,
        null);
  }
}
