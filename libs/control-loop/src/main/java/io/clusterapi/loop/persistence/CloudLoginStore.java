package io.clusterapi.loop.persistence;

import io.clusterapi.loop.credential.LoginLog;
import io.clusterapi.loop.credential.LoginTry;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps logins beside the commands in the table {@code inbox}, which holds short facts that expire
 * by themselves. An id is {@code login ACCOUNT ID MARK MILLIS REFUSED TENANT}.
 */
@Singleton
public class CloudLoginStore implements LoginLog {
  private final Pool pool;

  public CloudLoginStore(Pool pool) {
    this.pool = pool;
  }

  @Override
  public Uni<List<LoginTry>> read(String account) {
    return pool.preparedQuery(
            "select id from inbox where taken_at > now() - interval '4 hours'"
                + " and starts_with(id, $1)")
        .execute(Tuple.of(prefix(account)))
        .map(rows -> {
          List<LoginTry> tries = new ArrayList<>();
          rows.forEach(row -> tries.add(parse(row.getString(0))));
          return tries;
        });
  }

  @Override
  public Uni<Void> change(String account, List<LoginTry> removed, List<LoginTry> added) {
    return pool.preparedQuery(
            "with removed as (delete from inbox where id = any ($1))"
                + " insert into inbox (id) select unnest($2::text[]) on conflict do nothing")
        .execute(
            Tuple.tuple()
                .addArrayOfString(ids(account, removed))
                .addArrayOfString(ids(account, added)))
        .replaceWithVoid();
  }

  private static String prefix(String account) {
    return "login " + account + " ";
  }

  private static String[] ids(String account, List<LoginTry> tries) {
    return tries.stream()
        .map(one ->
            prefix(account)
                + String.join(
                    " ",
                    one.id(),
                    one.mark(),
                    Long.toString(one.at().toEpochMilli()),
                    Boolean.toString(one.refused()),
                    one.tenant()))
        .toArray(String[]::new);
  }

  private static LoginTry parse(String id) {
    String[] words = id.split(" ", 7);
    return new LoginTry(
        words[2],
        words[3],
        words[6],
        Instant.ofEpochMilli(Long.parseLong(words[4])),
        Boolean.parseBoolean(words[5]));
  }
}
