package io.clusterapi.cluster.history.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.history.Entry;
import io.clusterapi.model.Mapper;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The display names and email addresses of the people who sign in through the OIDC issuer. They are
 * rows of the gateways' table {@code ticket}, which removes them after their expiry (ADR 0100).
 */
@ApplicationScoped
public class PersonDirectory {
  private static final String PUT =
      """
      insert into ticket values ('person ' || $1, 'person', $2, clock_timestamp() + interval '400 days')
      on conflict (id) do update set value = excluded.value, expires_at = excluded.expires_at
      returning value
      """;

  /** Other rows hold no JSON, and only a case expression fixes the order of evaluation. */
  private static final String SEARCH =
      """
      select value from ticket
      where holder = 'person' and expires_at > clock_timestamp() and (id = 'person ' || $1
        or case when holder = 'person'
          then lower($1) in (lower(value::json ->> 'email'), lower(value::json ->> 'displayName')) end)
      order by id = 'person ' || $1 desc, id limit 20
      """;

  private static final String READ =
      "select value from ticket where id = any($1) and expires_at > clock_timestamp()";

  private final Pool pool;

  PersonDirectory(Pool pool) {
    this.pool = pool;
  }

  public Uni<List<ObjectNode>> put(String user, String displayName, String email) {
    ObjectNode person =
        Mapper.json()
            .createObjectNode()
            .put("user", user)
            .put("displayName", displayName)
            .put("email", email);
    return select(PUT, Tuple.of(user, person.toString()));
  }

  /** Finds people by user name, or by display name or email address in any case. */
  public Uni<List<ObjectNode>> search(String text) {
    return select(SEARCH, Tuple.of(text));
  }

  /** Adds a {@code displayName} beside each user in the entries who has one. */
  Uni<List<HistoryReader.Item>> addDisplayNames(List<HistoryReader.Item> items) {
    List<ObjectNode> authors =
        items.stream()
            .flatMap(item -> Stream.of(item.shown().path("by"), item.shown().path("cause")))
            .filter(author -> author.has("user"))
            .map(ObjectNode.class::cast)
            .toList();
    if (authors.isEmpty()) {
      return Uni.createFrom().item(items);
    }
    String[] ids =
        authors.stream().map(one -> "person " + userOf(one)).distinct().toArray(String[]::new);
    return select(READ, Tuple.tuple().addArrayOfString(ids))
        .map(people -> {
          Map<String, JsonNode> names =
              people.stream()
                  .collect(
                      Collectors.toMap(PersonDirectory::userOf, one -> one.path("displayName")));
          for (ObjectNode author : authors) {
            if (names.containsKey(userOf(author))) {
              author.set("displayName", names.get(userOf(author)));
            }
          }
          return items;
        });
  }

  private static String userOf(JsonNode person) {
    return person.path("user").asText();
  }

  private Uni<List<ObjectNode>> select(String statement, Tuple values) {
    return pool.preparedQuery(statement)
        .execute(values)
        .map(rows -> {
          List<ObjectNode> people = new ArrayList<>();
          rows.forEach(row -> people.add(Entry.parse(row.getString(0))));
          return people;
        });
  }
}
