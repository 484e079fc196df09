package io.clusterapi.http.serving;

import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.loop.persistence.Listing;
import io.clusterapi.loop.persistence.ResourceStore;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Sends the objects of a list, or the first events of a watch, part by part. It reads the next part
 * only when the client has taken the last. Its steps follow each other, on changing threads.
 */
final class ListStream {
  /** A shorter answer goes out whole, with its length. The gateway compresses all longer ones. */
  private static final int SEND_FROM_BYTES = 128 << 10;

  private static final long CHECK_MILLIS = 500;

  private final Context context;
  private final ResourceStore store;
  private final Readers readers;
  private final Call call;
  private final HttpServerResponse response;
  private final ListSelection selection;
  private final BiConsumer<ListSelection.Batch, Buffer> encoder;
  private Buffer unsent = Buffer.buffer();
  private long revision;
  private boolean complete;
  private long behindMillis;

  /** The rest of the answer, which the caller sends. The list holds nothing else by then. */
  record End(Buffer rest, long revision) {}

  /**
   * @param encoder appends a batch to the answer, on a worker thread
   */
  ListStream(
      Context context,
      ResourceStore store,
      Readers readers,
      Call call,
      HttpServerResponse response,
      ListSelection selection,
      BiConsumer<ListSelection.Batch, Buffer> encoder) {
    this.context = context;
    this.store = store;
    this.readers = readers;
    this.call = call;
    this.response = response;
    this.selection = selection;
    this.encoder = encoder;
  }

  /** Completes on the connection's event loop. */
  Future<End> start() {
    Uni<End> all =
        repeat(() -> sendListing().map(_ -> !complete)).map(_ -> new End(unsent, revision));
    return Future.fromCompletionStage(all.subscribeAsCompletionStage(), context);
  }

  private Uni<?> sendListing() {
    Listing listing = store.openListing(selection.nextQuery());
    Uni<Boolean> small =
        inTurn(() ->
            listing
                .readIfSmall()
                .chain(part ->
                    part.isEmpty()
                        ? Uni.createFrom().item(false)
                        : encode(part.get()).replaceWith(true)));
    Uni<?> large =
        repeat(() -> inTurn(() -> listing.readNext().chain(this::encode)).call(this::send))
            .eventually(listing::close);
    return small.call(whole -> whole ? send() : readers.inPlace(call, large));
  }

  /** Repeats a step while it answers true. */
  private static Uni<Boolean> repeat(Supplier<Uni<? extends Boolean>> step) {
    return Uni.createFrom().deferred(step).repeat().whilst(more -> more).collect().last();
  }

  private Uni<Boolean> inTurn(Supplier<Uni<? extends Boolean>> step) {
    return readers.inTurn(call, onEventLoop().invoke(this::checkClient).chain(step));
  }

  /** Answers whether the listing has another part that the page needs. */
  private Uni<Boolean> encode(Listing.Part part) {
    return Uni.createFrom()
        .completionStage(
            context
                .executeBlocking(
                    () -> {
                      ListSelection.Batch batch = selection.pick(part);
                      encoder.accept(batch, unsent);
                      revision = batch.revision();
                      complete = batch.last();
                      return !complete && !part.last();
                    },
                    false)
                .toCompletionStage());
  }

  private Uni<Void> send() {
    return complete || unsent.length() < SEND_FROM_BYTES
        ? Uni.createFrom().voidItem()
        : onEventLoop()
            .invoke(this::checkClient)
            .chain(() -> Uni.createFrom().completionStage(write().toCompletionStage()));
  }

  private Future<Void> write() {
    if (!response.headWritten()) {
      response.setChunked(true);
    }
    Promise<Void> taken = Promise.promise();
    long since = readers.millis();
    long allowed = unsent.length() / Readers.BYTES_PER_MILLI;
    response.write(unsent).onSuccess(taken::tryComplete).onFailure(_ -> taken.tryFail(abandoned()));
    unsent = Buffer.buffer();
    Runnable check =
        () -> {
          if (readers.isTooSlow(readers.millis() - since, behindMillis)) {
            taken.tryFail(abandoned());
          }
        };
    check.run();
    long timer = context.owner().setPeriodic(CHECK_MILLIS, _ -> check.run());
    return taken
        .future()
        .andThen(_ -> {
          context.owner().cancelTimer(timer);
          behindMillis = Math.max(0, behindMillis + readers.millis() - since - allowed);
        });
  }

  private void checkClient() {
    if (response.closed() || response.ended()) {
      throw abandoned();
    }
  }

  private Uni<Void> onEventLoop() {
    return Uni.createFrom().emitter(there -> context.runOnContext(there::complete));
  }

  private static ApiFailure abandoned() {
    return ApiFailure.expired(
        "the client did not read the list in time; list again in pages, with limit=500");
  }
}
