package io.clusterapi.e2e.pairs;

import static io.clusterapi.e2e.pairs.Site.NAMESPACE;
import static io.clusterapi.e2e.pairs.Site.OPERATIONS;
import static io.clusterapi.e2e.stack.ClassCluster.yaml;
import static io.clusterapi.e2e.stack.TestCluster.CONTROL_PLANE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.clusterctl.progress.Receipts;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.order.Orders;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Sees an order to its end. The remedy of a refusal is a new order. An imported order is released.
 */
final class OrderErrand implements Action.Errand {

  private static final String RESTORE = "EtcdRestore";
  private static final String UNDO = "upgrade undo shop --snapshot base --yes";

  private final Site site;
  private final String kind;
  private final String prefix;
  private final String spec;
  private String command;
  private int number;
  private int refusals;
  private boolean ended;
  private boolean repeated;

  /** Negative if the user deletes no further order. */
  private int looksUntilDeletion;

  /** The plane on which the user has deleted the present order; else null. */
  private Stack deletedOn;

  private OrderErrand(Site site, String kind, String prefix, String spec, String command) {
    this.site = site;
    this.kind = kind;
    this.prefix = prefix;
    this.spec = spec;
    this.command = command;
    this.looksUntilDeletion =
        site.habits.contains(Habit.DELETES_ORDERS) ? site.random.nextInt(4) : -1;
  }

  static OrderErrand rotate(Site site, String name) {
    return new OrderErrand(
        site,
        "CredentialRotation",
        name,
        "targets: [ClusterCA], advanceTo: Retire",
        "rotate cluster shop --to retire --targets ClusterCA");
  }

  static OrderErrand restore(Site site, String name) {
    return new OrderErrand(
        site,
        RESTORE,
        name,
        "snapshotName: base, destroyControlPlane: true",
        "snapshot restore shop --snapshot base --yes");
  }

  @Override
  public boolean advance() throws IOException, InterruptedException {
    Optional<ObjectNode> order = site.find(kind, name());
    if (order.isEmpty()
        && site.deleted
        && (deletedOn != null || site.cluster().cluster().isEmpty())) {
      return true;
    }
    if (order.isPresent() && order.get().path("status").has("finishedAt") && deletedOn == null) {
      ended = ended || takeResult(order.get());
      if (ended) {
        repeat();
      }
      return ended;
    }
    if (order.isEmpty() && deletedOn != null) {
      return !site.changingHands && takeDeletion();
    }
    if (order.isEmpty()) {
      site.order(kind, name(), spec);
    } else if (Orders.isHeld(order.get())) {
      if (!site.changingHands) {
        site.api()
            .patch(
                OPERATIONS,
                kind,
                NAMESPACE,
                name(),
                yaml("metadata: {annotations: {%s: null}}".formatted(Orders.HELD)));
      }
      return false;
    }
    if (!site.changingHands && looksUntilDeletion-- == 0) {
      site.api().delete(OPERATIONS, kind, NAMESPACE, name());
      deletedOn = site.plane;
    }
    return false;
  }

  private String name() {
    return prefix + "-" + number;
  }

  /** A deleted order that has begun runs to its end, unless it is a restore from a backup. */
  private boolean takeDeletion() {
    if (!ended) {
      JsonNode annotations =
          site.api()
              .list(CONTROL_PLANE, "KubeadmControlPlane", NAMESPACE)
              .items()
              .getFirst()
              .at("/metadata/annotations");
      ended =
          kind.equals(RESTORE)
              ? annotations.has(EtcdRestore.COUNT) && deletedOn == site.plane
              : annotations.path(CredentialRotation.BEGUN).asText().contains(name());
    }
    if (!ended) {
      deletedOn = null;
      number++;
    }
    return ended;
  }

  private boolean takeResult(ObjectNode order) {
    String phase = order.at("/status/phase").asText();
    if (site.deleted
        || phase.equals("Completed")
        || (kind.equals(RESTORE) && phase.equals("Abandoned"))) {
      return true;
    }
    String refusal = OperationObjects.describe(order);
    System.out.println(kind + " was refused: " + refusal);
    if (!refusal.contains("clusterctl upgrade undo")) {
      assertThat(++refusals).as("refusals of one %s", kind).isLessThan(3);
      number++;
      return false;
    }
    // The snapshot is two versions behind. Afterwards the user declares its version in Git too.
    command = UNDO;
    Commands.clusterctl(site.plane.local().kubeconfig(), 0, command);
    site.upgrades = 0;
    site.stopover = null;
    return true;
  }

  /** Only the newest order of a kind can be repeated. */
  private void repeat() throws IOException, InterruptedException {
    if (repeated || site.deleted || site.changingHands || !site.habits.contains(Habit.REPEATS)) {
      return;
    }
    List<ObjectNode> before = site.api().list(OPERATIONS, kind, NAMESPACE).items();
    repeated = true;
    if (command.equals(UNDO)
        || before.stream()
            .allMatch(order -> order.at("/status/phase").asText().equals("Completed"))) {
      // A command that was killed leaves this mark on its order.
      site.patch(
          OPERATIONS,
          kind,
          "metadata: {annotations: {%s: %s}}".formatted(Receipts.ANNOTATION, Receipts.PENDING));
      Process again = Commands.start(site.plane.local().kubeconfig(), List.of(command.split(" ")));
      again.getInputStream().transferTo(System.out);
      again.waitFor();
      assertThat(site.api().names(OPERATIONS, kind, NAMESPACE))
          .as("orders after a repeat")
          .hasSizeLessThanOrEqualTo(before.size());
    }
  }
}
