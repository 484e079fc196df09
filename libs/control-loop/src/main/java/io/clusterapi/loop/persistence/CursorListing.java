package io.clusterapi.loop.persistence;

import io.clusterapi.loop.database.HeldCursors;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.RowSet;
import io.vertx.mutiny.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads a small list with one statement, and a large list through a held cursor (ADR 0073). */
final class CursorListing implements Listing {
  private static final int PART_BYTES = 1 << 20;

  /** More than a page of kubectl. */
  private static final int SMALL_ROWS = 512;

  private static final int MANY = 64;
  private static final int FEW = 8;

  /** A large list sends no object. The server knows a text's length without unpacking it. */
  private static final String SMALL =
      """
      select c.revision as newest, r.* from clock c left join (
        select uid, namespace, name, cluster, revision,
          case when count(*) over () <= %d and sum(octet_length(object)) over () <= %d then object end as object
        from (select * from (%s) selected order by namespace, name limit %d) head
      ) r on true order by r.namespace, r.name\
      """;

  /** Each row tells the size of the following rows, so that the next fetch fits into a part. */
  private static final String LARGE =
      """
      select (select revision from clock) as newest, r.*,
        sum(octet_length(object)) over (sorted rows between 1 following and %d following) as many,
        sum(octet_length(object)) over (sorted rows between 1 following and %d following) as few
      from (%s) r window sorted as (order by namespace, name) order by namespace, name\
      """;

  private final Pool pool;
  private final HeldCursors cursors;
  private final String select;
  private final Tuple values;
  private final Function<Row, String> whole;
  private HeldCursors.Cursor cursor;
  private int nextRows = 1;

  CursorListing(
      Pool pool, HeldCursors cursors, String select, Tuple values, Function<Row, String> whole) {
    this.pool = pool;
    this.cursors = cursors;
    this.select = select;
    this.values = values;
    this.whole = whole;
  }

  @Override
  public Uni<Optional<Part>> readIfSmall() {
    // A pool without a connection to spare reads each list at once.
    long rows = cursors.areAvailable() ? SMALL_ROWS : Integer.MAX_VALUE;
    long bytes = cursors.areAvailable() ? PART_BYTES : Long.MAX_VALUE;
    return pool.preparedQuery(SMALL.formatted(rows, bytes, select, rows + 1))
        .execute(values)
        .map(set -> {
          Row first = set.iterator().next();
          if (first.getString("uid") == null) {
            return Optional.of(new Part(List.of(), first.getLong("newest"), true));
          }
          return first.getString("object") == null
              ? Optional.empty()
              : Optional.of(new Part(items(set), first.getLong("newest"), true));
        });
  }

  @Override
  public Uni<Part> readNext() {
    if (cursor == null) {
      cursor = cursors.take();
      return cursor.declare(LARGE.formatted(MANY, FEW, select), values).chain(this::readNext);
    }
    return cursor
        .fetch(nextRows)
        .chain(set -> set.size() == 0 ? beginAgain() : Uni.createFrom().item(advance(set)));
  }

  /** All objects went before the cursor was declared, so no row tells the revision. */
  private Uni<Part> beginAgain() {
    return close()
        .chain(this::readIfSmall)
        .chain(small -> small.isPresent() ? Uni.createFrom().item(small.get()) : readNext());
  }

  private Part advance(RowSet<Row> set) {
    List<Row> rows = new ArrayList<>();
    set.forEach(rows::add);
    Row last = rows.getLast();
    Long many = last.getLong("many");
    if (many != null) {
      nextRows = many <= PART_BYTES ? MANY : last.getLong("few") <= PART_BYTES ? FEW : 1;
    }
    return new Part(items(rows), last.getLong("newest"), many == null);
  }

  private List<Item> items(Iterable<Row> rows) {
    List<Item> items = new ArrayList<>();
    for (Row row : rows) {
      items.add(
          new Item(
              new ResourceQuery.Position(row.getString("namespace"), row.getString("name")),
              row.getString("object"),
              () -> whole.apply(row)));
    }
    return items;
  }

  @Override
  public Uni<Void> close() {
    HeldCursors.Cursor open = cursor;
    cursor = null;
    return open == null ? Uni.createFrom().voidItem() : open.close();
  }
}
