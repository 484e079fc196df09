package io.clusterapi.loop.runtime;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.persistence.ResourceChange;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.persistence.TextPage;
import io.clusterapi.loop.plan.CollectionRequest;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CollectionWatchTest implements CollectionRequest<String> {
  private static final String NO_ANSWER = "no answer";

  private final BlockingQueue<Handler<Long>> retries = new LinkedBlockingQueue<>();
  private final List<Object> told = new CopyOnWriteArrayList<>();
  private final AtomicInteger lists = new AtomicInteger();
  private volatile Multi<ResourceChange> changes = Multi.createFrom().nothing();
  private volatile boolean listThrows;

  @Test
  void aWatchThatTheStoreEndsIsOpenedAgain() throws Exception {
    changes = Multi.createFrom().empty();
    assertComesBack();
  }

  @Test
  void aChangeThatCannotBeReadDoesNotEndTheWatch() throws Exception {
    StoredResource odd =
        new StoredResource(kind(), "u", "ns", "c", "c", 2, Mapper.json().createObjectNode());
    changes =
        Multi.createFrom()
            .emitter(out -> out.emit(new ResourceChange(ResourceChange.Type.ADDED, odd, null)));
    assertComesBack();
  }

  @Test
  void aListThatThrowsIsTriedAgain() throws Exception {
    listThrows = true;
    assertComesBack();
  }

  private void assertComesBack() throws Exception {
    CollectionWatch<String> watch = new CollectionWatch<>(this, store(), timers(), told::add);
    watch.open();
    Handler<Long> retry = retries.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertThat(retry).as("a timer for the next try").isNotNull();
    changes = Multi.createFrom().nothing();
    listThrows = false;

    retry.handle(0L);

    assertThat(told).containsExactly(NO_ANSWER);
    assertThat(lists).hasValue(2);
    watch.close();
  }

  private ResourceStore store() {
    return fake(
        ResourceStore.class,
        (_, method, _) -> {
          if (method.getName().equals("watch")) {
            return changes;
          }
          lists.incrementAndGet();
          if (listThrows) {
            throw new IllegalStateException("the pool is closed");
          }
          return Uni.createFrom().item(new TextPage(List.of(), 1, Optional.empty()));
        });
  }

  @SuppressWarnings("unchecked")
  private Vertx timers() {
    return fake(
        Vertx.class,
        (_, _, arguments) -> {
          if ((long) arguments[0] >= 1_000) {
            retries.add((Handler<Long>) arguments[1]);
          }
          return 0L;
        });
  }

  private static <T> T fake(Class<T> type, InvocationHandler answers) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
  }

  @Override
  public Kind kind() {
    return Kinds.of(Cluster.class);
  }

  @Override
  public Optional<String> scope() {
    return Optional.empty();
  }

  @Override
  public Optional<String> read(JsonNode object) {
    return Optional.of(object.required("spec").toString());
  }

  @Override
  public Object answer(List<String> items) {
    return items;
  }

  @Override
  public Object noAnswer() {
    return NO_ANSWER;
  }
}
