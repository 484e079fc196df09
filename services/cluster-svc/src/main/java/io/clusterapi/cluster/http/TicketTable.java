package io.clusterapi.cluster.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Keeps the sign-in links and sessions of all gateways, which have no database (ADR 0040). The
 * values are encrypted, and this service has no key for them.
 */
@ApplicationScoped
class TicketTable implements InternalCall {
  /** A further ticket of the same holder replaces the ticket that expires first. */
  private static final int MAX_PER_HOLDER = 100;

  private static final String PUT =
      """
      with pruned as (
        delete from ticket where id in (
          select id from ticket
          where expires_at < clock_timestamp()
            or id in (select id from ticket where holder = $2 order by expires_at desc offset %d)
          for update skip locked))
      insert into ticket values ($1, $2, $3, clock_timestamp() + $4::bigint * interval '1 second')
      returning value
      """
          .formatted(MAX_PER_HOLDER - 1);

  private static final String VALID =
      " from ticket where id = $1 and expires_at > clock_timestamp()";

  /** Writes and returns the row also if it has changed, so that the caller learns who has won. */
  private static final String REPLACE =
      """
      update ticket set value = case when value = $2 then $3 else value end
      where id = $1 and expires_at > clock_timestamp() returning value
      """;

  private static final String OF_HOLDERS =
      " from ticket where holder = any($1) and expires_at > clock_timestamp()";

  private final Pool pool;

  TicketTable(Pool pool) {
    this.pool = pool;
  }

  @Override
  public String name() {
    return "tickets";
  }

  /** The answer has the ticket's {@code value}, unless there is no valid ticket with this id. */
  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    Tuple id = Tuple.of(request.path("id").asText());
    return switch (request.path("action").asText()) {
      case "put" ->
          run(
              PUT,
              id.addString(request.path("holder").asText())
                  .addString(request.path("value").asText())
                  .addLong(request.path("seconds").asLong()));
      case "find" -> run("select value" + VALID, id);
      case "take" -> run("delete" + VALID + " returning value", id);
      case "replace" ->
          run(
              REPLACE,
              id.addString(request.path("expected").asText())
                  .addString(request.path("value").asText()));
      case "list" -> list("select holder, expires_at" + OF_HOLDERS, request);
      case "revoke" -> list("delete" + OF_HOLDERS + " returning holder, expires_at", request);
      default ->
          throw ApiFailure.badRequest("action: expected put, find, take, replace, list or revoke");
    };
  }

  private Uni<ObjectNode> list(String statement, JsonNode request) {
    String[] holders =
        request.path("holders").valueStream().map(JsonNode::asText).toArray(String[]::new);
    return pool.preparedQuery("with found as (" + statement + ") select * from found order by 2")
        .execute(Tuple.tuple().addArrayOfString(holders))
        .map(rows -> {
          ObjectNode answer = Mapper.json().createObjectNode();
          ArrayNode tickets = answer.putArray("tickets");
          for (Row row : rows) {
            Instant expires = row.getOffsetDateTime(1).toInstant();
            tickets
                .addObject()
                .put("holder", row.getString(0))
                .put("expires", expires.truncatedTo(ChronoUnit.SECONDS).toString());
          }
          return answer;
        });
  }

  private Uni<ObjectNode> run(String statement, Tuple values) {
    return pool.preparedQuery(statement)
        .execute(values)
        .map(rows -> {
          ObjectNode answer = Mapper.json().createObjectNode();
          rows.forEach(row -> answer.put("value", row.getString(0)));
          return answer;
        });
  }
}
