package io.clusterapi.http.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiFailure.Cause;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.Kind;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.conversion.ConversionRefused;
import io.clusterapi.model.schema.FieldErrors;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Server-side apply and the ownership of fields, as in Kubernetes. A manager owns the fields that
 * it applied. Another value for a field of another manager is a conflict unless forced. A field
 * that its manager no longer applies, and that has no other owner, is removed.
 *
 * <p>All objects are in the storage version, whatever version the request had, so that a field has
 * one path for everybody.
 */
public final class FieldOwnership {
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private final Kind kind;
  private final TypeShape shape;

  public FieldOwnership(Kind kind, TypeShape shape) {
    this.kind = kind;
    this.shape = shape;
  }

  /**
   * Applies a configuration.
   *
   * @param live what is stored; null when the object is new
   * @param applied fields the manager wants, and only those
   * @param subresource {@code status}, or empty
   * @param force take conflicting fields over
   * @return the object to store; equal to {@code live} when there is no news
   * @throws ApiFailure 409 naming every conflicting manager and field
   */
  public ObjectNode apply(
      ObjectNode live,
      ObjectNode applied,
      String managerName,
      String subresource,
      boolean force,
      Instant now) {
    ManagedFields.Manager manager =
        new ManagedFields.Manager(managerName, ManagedFields.APPLY, subresource);
    ObjectNode config = applied.deepCopy();
    ((ObjectNode) config.get("metadata")).remove("managedFields");
    FieldSet wanted =
        FieldSets.within(FieldSets.of(config, shape), subresource, kind.statusSubresource());
    if (live == null) {
      ManagedFields fresh = ManagedFields.of(config);
      fresh.own(manager, wanted, kind.apiVersion(), now);
      fresh.into(config);
      return config;
    }
    ManagedFields managed = ManagedFields.of(live);
    ObjectNode merged = (ObjectNode) Merge.merge(live, config, shape);
    FieldSet changed = FieldSets.difference(live, merged, shape).changed().intersect(wanted);
    if (!force) {
      refuseConflicts(managed, manager, changed.minus(appliedOnClient(live, managerName)));
    }
    FieldSet others = managed.ownedByOthers(manager);
    FieldSet dropped = managed.owned(manager).minus(wanted).minus(others);
    merged = (ObjectNode) Merge.prune(merged, dropped, wanted, others, shape);
    managed.disown(changed, manager);
    managed.disown(dropped, manager);
    SafeguardFields.handOver(kind, managed, wanted, now);
    managed.own(manager, wanted, kind.apiVersion(), now);
    managed.into(merged);
    return merged;
  }

  /**
   * Records who changed what in a write that is not an apply.
   *
   * @param live what is stored; null when the object is new
   * @param next what shall be stored; gets its managedFields
   */
  public void record(
      ObjectNode live, ObjectNode next, String managerName, String subresource, Instant now) {
    ManagedFields.Manager manager =
        new ManagedFields.Manager(managerName, ManagedFields.UPDATE, subresource);
    // A write of status or scale says nothing about who owns the rest.
    ManagedFields managed =
        live == null || subresource.isEmpty()
            ? ManagedFields.sent(next, live)
            : ManagedFields.of(live);
    if (live != null) {
      SafeguardFields.undoTakeover(kind, live, managed, now);
    }
    ObjectNode before =
        live == null
            ? com.fasterxml.jackson.databind.node.JsonNodeFactory.instance.objectNode()
            : live;
    FieldSets.Difference difference = FieldSets.difference(before, next, shape);
    boolean hasStatus = kind.statusSubresource();
    FieldSet changed = FieldSets.within(difference.changed(), subresource, hasStatus);
    FieldSet removed = FieldSets.within(difference.removed(), subresource, hasStatus);
    managed.disown(changed, manager);
    managed.disown(removed, manager);
    managed.own(
        manager, managed.owned(manager).union(changed).minus(removed), kind.apiVersion(), now);
    managed.into(next);
  }

  /**
   * The fields that kubectl applied on the client and nobody has changed since. They cause no
   * conflict when their user changes to {@code kubectl apply --server-side}.
   */
  private FieldSet appliedOnClient(ObjectNode live, String manager) {
    String sent = live.path("metadata").path("annotations").path(LAST_APPLIED).asText();
    if (!manager.equals("kubectl") || sent.isEmpty()) {
      return new FieldSet();
    }
    try {
      ObjectNode applied = Conversion.toStorage((ObjectNode) Bodies.json(sent.getBytes(UTF_8)));
      FieldSets.Difference since = FieldSets.difference(applied, live, shape);
      return FieldSets.of(applied, shape).minus(since.changed()).minus(since.removed());
    } catch (ApiFailure | ClassCastException | ConversionRefused _) {
      // Anybody may write annotations: what is no manifest excuses nothing.
      return new FieldSet();
    }
  }

  private void refuseConflicts(
      ManagedFields managed, ManagedFields.Manager manager, FieldSet changed) {
    List<Cause> causes = new ArrayList<>();
    StringBuilder message = new StringBuilder();
    int count = 0;
    for (Map.Entry<ManagedFields.Manager, ManagedFields.Owned> other :
        managed.others(manager).entrySet()) {
      FieldSet conflicts = other.getValue().fields().intersect(changed);
      count += conflicts.count();
      List<String> paths = conflicts.firstPaths(FieldErrors.MOST - causes.size());
      if (paths.isEmpty()) {
        continue;
      }
      ManagedFields.Manager who = other.getKey();
      String holder =
          "\"%s\"%s using %s"
              .formatted(
                  who.name(),
                  who.subresource().isEmpty()
                      ? ""
                      : " with subresource \"" + who.subresource() + "\"",
                  other.getValue().apiVersion());
      paths.forEach(
          path -> causes.add(new Cause("FieldManagerConflict", "conflict with " + holder, path)));
      message.append(message.isEmpty() ? "" : "\n");
      if (paths.size() == 1) {
        message.append("conflict with ").append(holder).append(": ").append(paths.getFirst());
      } else {
        message.append("conflicts with ").append(holder).append(":");
        paths.forEach(path -> message.append("\n- ").append(path));
      }
    }
    if (count > causes.size()) {
      message.append("\nand ").append(count - causes.size()).append(" more");
    }
    if (!causes.isEmpty()) {
      throw ApiFailure.conflict(
          kind,
          "",
          "Apply failed with %d conflict%s: %s".formatted(count, count == 1 ? "" : "s", message),
          causes);
    }
  }
}
