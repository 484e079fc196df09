package io.clusterapi.controlplane.planning;

import io.clusterapi.loop.plan.ClusterSnapshot;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What one plan has read of a snapshot. A pure planner repeats its plan until an answer changes.
 */
final class RecordedReads {
  private record Read(Method method, List<Object> arguments) {}

  private final ClusterSnapshot snapshot;
  private final Map<Read, Object> answers = new LinkedHashMap<>();

  RecordedReads(ClusterSnapshot snapshot) {
    this.snapshot = snapshot;
  }

  /** The snapshot to give to the planner. */
  ClusterSnapshot recording() {
    return (ClusterSnapshot)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ClusterSnapshot.class},
            (proxy, method, arguments) ->
                answers.computeIfAbsent(
                    new Read(method, arguments == null ? List.of() : Arrays.asList(arguments)),
                    this::answer));
  }

  boolean areCurrent() {
    return answers.entrySet().stream()
        .allMatch(read -> Objects.equals(answer(read.getKey()), read.getValue()));
  }

  private Object answer(Read read) {
    try {
      return read.method().invoke(snapshot, read.arguments().toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
