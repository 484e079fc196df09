package io.clusterapi.loop.runtime.snapshot;

import io.clusterapi.loop.plan.ClusterKey;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Which clusters read which shared objects. A changed template wakes the clusters that use it and
 * no others.
 */
@ApplicationScoped
public class SharedReaders {
  private static final String ANY = "*";
  private static final String ASKED = "?";

  private final Map<String, Set<ClusterKey>> readers = new ConcurrentHashMap<>();
  private final Map<ClusterKey, Set<String>> looks = new ConcurrentHashMap<>();
  private final Map<Class<?>, Map<ClusterKey, Answered>> answers = new ConcurrentHashMap<>();

  /**
   * @param steady false if one reconciliation got different answers
   */
  private record Answered(
      SharedQuestion<?, ?> question, Object answer, Instant round, boolean steady) {}

  /**
   * Answers a cluster's question, and keeps both. Until they are kept, every change wakes it.
   *
   * @param round the time of the reconciliation, which may ask several times
   */
  <R> R ask(ClusterKey reader, Instant round, SharedQuestion<?, R> question) {
    Map<ClusterKey, Answered> kept =
        answers.computeIfAbsent(question.type(), _ -> new ConcurrentHashMap<>());
    Answered before = kept.remove(reader);
    question.namespaces().forEach(namespace -> add(reader, id(namespace, question.type(), ASKED)));
    R answer = question.answer();
    boolean steady =
        before == null
            || !before.round().equals(round)
            || (before.steady() && Objects.equals(before.answer(), answer));
    kept.put(reader, new Answered(question, answer, round, steady));
    return answer;
  }

  /** A cluster read one shared object, or looked for it and did not find it. */
  public void named(ClusterKey reader, String namespace, Class<?> type, String name) {
    add(reader, id(namespace, type, name));
  }

  /** A cluster read the shared objects that have its name, alone or before a dash. */
  void namedAfter(ClusterKey reader, String namespace, Class<?> type) {
    add(reader, id(namespace, type, reader.cluster() + ANY));
  }

  /** A cluster read all shared objects of a type. */
  void all(ClusterKey reader, String namespace, Class<?> type) {
    add(reader, id(namespace, type, ANY));
  }

  /** A cluster read all shared objects of a type in all namespaces. */
  void everywhere(ClusterKey reader, Class<?> type) {
    add(reader, id(ANY, type, ANY));
  }

  /** The clusters to wake when this object changes. */
  public Set<ClusterKey> of(String namespace, Class<?> type, String name) {
    Set<ClusterKey> woken =
        new HashSet<>(readers.getOrDefault(id(namespace, type, name), Set.of()));
    woken.addAll(readers.getOrDefault(id(namespace, type, ANY), Set.of()));
    woken.addAll(readers.getOrDefault(id(ANY, type, ANY), Set.of()));
    for (int end = name.length(); end > 0; end = name.lastIndexOf('-', end - 1)) {
      woken.addAll(
          readers.getOrDefault(id(namespace, type, name.substring(0, end) + ANY), Set.of()));
    }
    for (ClusterKey reader : readers.getOrDefault(id(namespace, type, ASKED), Set.of())) {
      Answered kept = answers.get(type).get(reader);
      if (kept == null || !kept.steady() || !kept.question().stillGives(kept.answer())) {
        woken.add(reader);
      }
    }
    return woken;
  }

  /**
   * Forgets a cluster that no longer exists. Called between its reconciliations. Templates are
   * usually named after their cluster, so each cluster leaves up to a dozen entries.
   */
  public void forget(ClusterKey reader) {
    answers.values().forEach(kept -> kept.remove(reader));
    Set<String> ids = looks.remove(reader);
    if (ids != null) {
      ids.forEach(id ->
          readers.computeIfPresent(
              id,
              (_, those) -> {
                those.remove(reader);
                return those.isEmpty() ? null : those;
              }));
    }
  }

  void forgetAll(Predicate<ClusterKey> clusters) {
    looks.keySet().stream().filter(clusters).toList().forEach(this::forget);
  }

  /** The key of what a cluster read. */
  public int size() {
    return readers.size();
  }

  private void add(ClusterKey reader, String id) {
    if (looks.computeIfAbsent(reader, _ -> ConcurrentHashMap.newKeySet()).add(id)) {
      // In one step, since the last other reader may be removed at the same time, and the set with
      // it.
      readers.compute(
          id,
          (_, those) -> {
            Set<ClusterKey> all = those == null ? ConcurrentHashMap.newKeySet() : those;
            all.add(reader);
            return all;
          });
    }
  }

  private static String id(String namespace, Class<?> type, String name) {
    return namespace + " " + type.getName() + " " + name;
  }
}
