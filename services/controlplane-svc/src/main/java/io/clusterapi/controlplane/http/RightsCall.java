package io.clusterapi.controlplane.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;

/** Keeps each gateway's copy of the accounts, Roles and RoleBindings current (ADR 0074). */
@ApplicationScoped
class RightsCall implements InternalCall {
  private static final String[] KINDS =
      AccessKinds.ALL.stream().map(Kind::toString).toArray(String[]::new);

  /**
   * A write raises the newest revision, and a deletion alone lowers the count. The UIDs tell of a
   * replaced database.
   */
  private static final String STAMP =
      "select concat_ws('-', count(*), max(revision), sum(hashtext(uid))) from resource where kind = any($1)";

  /** One statement reads all rows, so they are of one moment. */
  private static final String ROWS =
      """
      select (%s) as stamp, uid, revision, case when revision in (
        select revision from resource where kind = any($1) and revision > $2
        order by revision limit 100) then object end as object
      from resource where kind = any($1)
      """
          .formatted(STAMP);

  private final Pool pool;

  RightsCall(Pool pool) {
    this.pool = pool;
  }

  @Override
  public String name() {
    return AccessKinds.CALL;
  }

  /**
   * The answer has only the {@code stamp} if the request has the same. Otherwise {@code revisions}
   * has those of all objects by UID, and {@code objects} has the first objects {@code after} a
   * revision.
   */
  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    return pool.preparedQuery(STAMP)
        .execute(Tuple.tuple().addArrayOfString(KINDS))
        .map(rows ->
            Mapper.json().createObjectNode().put("stamp", rows.iterator().next().getString(0)))
        .chain(answer ->
            answer.get("stamp").equals(request.get("stamp"))
                ? Uni.createFrom().item(answer)
                : addRows(answer, request.path("after").asLong()));
  }

  private Uni<ObjectNode> addRows(ObjectNode answer, long after) {
    ObjectNode revisions = answer.putObject("revisions");
    ObjectNode objects = answer.putObject("objects");
    return pool.preparedQuery(ROWS)
        .execute(Tuple.tuple().addArrayOfString(KINDS).addLong(after))
        .map(rows -> {
          // A write may have come since the first statement.
          answer.put("stamp", rows.size() == 0 ? "0" : rows.iterator().next().getString("stamp"));
          for (Row row : rows) {
            revisions.put(row.getString("uid"), row.getLong("revision"));
            if (row.getString("object") != null) {
              objects.set(row.getString("uid"), readObject(row));
            }
          }
          return answer;
        });
  }

  private static ObjectNode readObject(Row row) {
    try {
      ObjectNode object = (ObjectNode) Mapper.json().readTree(row.getString("object"));
      object.withObject("/metadata").retain("namespace", "name", "uid", "deletionTimestamp");
      return object.retain("kind", "metadata", "rules", "roleRef", "subjects");
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored object is not valid JSON", e);
    }
  }
}
