package io.clusterapi.simulator.workload.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The objects of one cluster with their revisions: what etcd is to an API server. Every change has
 * the next revision, is on disk before it is answered, and reaches the listeners in order.
 */
public final class ObjectStore {
  // A watch that lost its connection continues from the history. A watch further behind is told to
  // list again, as a real API server does after its etcd compacted. The history is as large as the
  // objects, so a list of many has time to end. 64 KB is some 40 changes of a Pod.
  private static final int LEAST_HISTORY_BYTES = 64 * 1024;
  private static final int LEAST_HISTORY_CHANGES = 100;

  private static final String NODES = ObjectKey.prefix("", "nodes", null);

  /**
   * @param before null for an addition
   */
  private record Change(Version before, Version after) {
    int bytes() {
      return after.isDeletion() ? before.length : after.length;
    }
  }

  private final TreeMap<String, Version> objects = new TreeMap<>();
  private final PodIndex pods = new PodIndex();
  private final ArrayDeque<Change> history = new ArrayDeque<>();
  private final Set<Consumer<StoreEvent>> listeners = new LinkedHashSet<>();
  private final ObjectJournal journal;
  private long objectBytes;
  private long historyBytes;
  private long forgotten;
  private long revision;
  private long reads;
  private int nodes;
  private int depth;

  private ObjectStore(ObjectJournal journal) {
    this.journal = journal;
  }

  /** Opens the store kept in the file, which need not exist yet. */
  public static ObjectStore open(Path file) {
    ObjectJournal journal = new ObjectJournal(file);
    ObjectStore store = new ObjectStore(journal);
    store.revision = Math.max(1, store.exclusively(() -> journal.load(store::apply)));
    // What happened before the restart is not kept; whoever watched from before lists again.
    store.forgotten = store.revision;
    return store;
  }

  /** Makes a store in a new file from a {@link #dump}. Its next change follows the revision. */
  public static ObjectStore restore(Path file, byte[] dump, long revision) {
    new ObjectJournal(file).begin(dump, revision);
    return open(file);
  }

  /** All objects as they are now. */
  public byte[] dump() {
    return exclusively(() -> {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      try {
        journal.write(out, objects.values(), revision);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return out.toByteArray();
    });
  }

  /** Stops using the file, so that it can be deleted while the last requests are answered. */
  public synchronized void detach() {
    journal.detach();
  }

  public Optional<StoredObject> get(ObjectKey key) {
    return exclusively(
        () -> Optional.ofNullable(objects.get(key.path())).map(found -> read(key, found)));
  }

  public synchronized boolean has(ObjectKey key) {
    return objects.containsKey(key.path());
  }

  /** Whether any namespace has an object of the resource. */
  public synchronized boolean hasAny(String group, String plural) {
    String prefix = ObjectKey.prefix(group, plural, null);
    String first = objects.ceilingKey(prefix);
    return first != null && first.startsWith(prefix);
  }

  /** The objects of a resource in name order, of all namespaces when the namespace is null. */
  public List<StoredObject> list(String group, String plural, String namespace) {
    List<StoredObject> found = new ArrayList<>();
    walk(group, plural, namespace, Narrowing.NONE, "", found::add);
    return found;
  }

  /**
   * Shows the objects of a resource in name order, until the visitor answers false. It must not
   * change the store.
   *
   * @param after {@code namespace/name} of the last object that is left out, or empty
   */
  public void walk(
      String group,
      String plural,
      String namespace,
      Narrowing narrowing,
      String after,
      Predicate<StoredObject> visitor) {
    String prefix = ObjectKey.prefix(group, plural, namespace);
    String last = ObjectKey.prefix(group, plural, null) + after;
    boolean onNode = narrowing.node() != null && prefix.startsWith(PodIndex.PODS);
    exclusively(() -> {
      NavigableSet<String> paths = onNode ? pods.on(narrowing.node()) : objects.navigableKeySet();
      for (String path : paths.tailSet(last.compareTo(prefix) > 0 ? last : prefix, false)) {
        if (!path.startsWith(prefix)) {
          break;
        }
        Version version = objects.get(path);
        if (narrowing.admits(version) && !visitor.test(read(version))) {
          break;
        }
      }
      return null;
    });
  }

  /** Every object of a namespace, of any resource. */
  public synchronized List<StoredObject> listNamespace(String namespace) {
    return readAll(
        objects.keySet().stream()
            .filter(path -> ObjectKey.parse(path).namespace().equals(namespace))
            .toList());
  }

  /** The names of the Nodes, in order. */
  public synchronized List<String> listNodeNames() {
    return objects.subMap(NODES, NODES + Character.MAX_VALUE).keySet().stream()
        .map(path -> path.substring(NODES.length() + 1))
        .toList();
  }

  public synchronized int countNodes() {
    return nodes;
  }

  /** The Pods on a Node; for an empty name, those that wait for one. */
  public synchronized List<StoredObject> listPodsOn(String node) {
    return readAll(pods.on(node));
  }

  public synchronized int countPodsOn(String node) {
    return pods.on(node).size();
  }

  /** The Pods whose controller has this UID. */
  public synchronized List<StoredObject> listPodsOf(String owner) {
    return readAll(pods.of(owner));
  }

  public synchronized int countPodsOf(String owner) {
    return pods.of(owner).size();
  }

  public synchronized int countReadyPodsOf(String owner) {
    return pods.ready(owner);
  }

  /** The Pods that require other Pods to stay away. */
  public synchronized List<StoredObject> listRepellingPods() {
    return readAll(pods.repelling());
  }

  private List<StoredObject> readAll(Collection<String> paths) {
    return exclusively(() -> paths.stream().map(path -> read(objects.get(path))).toList());
  }

  private StoredObject read(Version version) {
    return read(ObjectKey.parse(version.path), version);
  }

  private StoredObject read(ObjectKey key, Version version) {
    reads++;
    return new StoredObject(key, version.revision, journal.read(version), version.pod);
  }

  /** How many objects it has handed out since it was opened: the measure of its users' work. */
  public synchronized long countReads() {
    return reads;
  }

  public synchronized long revision() {
    return revision;
  }

  /** Stores the tree under the key, giving it the next revision, and returns it as stored. */
  public StoredObject put(ObjectKey key, ObjectNode node) {
    return exclusively(() -> {
      Json.child(node, "metadata").put("resourceVersion", Long.toString(revision + 1));
      byte[] json = Json.bytes(node);
      return commit(Version.of(key.path(), revision + 1, node, json.length), json);
    });
  }

  public synchronized Optional<StoredObject> remove(ObjectKey key) {
    return has(key)
        ? Optional.of(
            exclusively(() -> commit(Version.deletion(key.path(), revision + 1), new byte[0])))
        : Optional.empty();
  }

  private StoredObject commit(Version version, byte[] json) {
    journal.append(version, json);
    revision = version.revision;
    Change change = new Change(apply(version), version);
    history.add(change);
    historyBytes += change.bytes();
    while (isHistoryTooLong()) {
      Change oldest = history.remove();
      historyBytes -= oldest.bytes();
      forgotten = oldest.after().revision;
    }
    StoreEvent event = toEvent(change);
    List.copyOf(listeners).forEach(listener -> listener.accept(event));
    if (journal.isFarLongerThan(3 * objects.size() + history.size())) {
      compact();
    }
    return event.object();
  }

  private boolean isHistoryTooLong() {
    return history.size() > Math.max(LEAST_HISTORY_CHANGES, objects.size())
        || (history.size() > 1 && historyBytes > Math.max(LEAST_HISTORY_BYTES, objectBytes));
  }

  /** Returns the version that it replaces, or null. */
  private Version apply(Version version) {
    Version before =
        version.isDeletion() ? objects.remove(version.path) : objects.put(version.path, version);
    pods.replace(before, version);
    objectBytes += version.length - (before == null ? 0 : before.length);
    if (version.path.startsWith(NODES)) {
      nodes += (version.isDeletion() ? 0 : 1) - (before == null ? 0 : 1);
    }
    return before;
  }

  private StoreEvent toEvent(Change change) {
    long at = change.after().revision;
    ObjectKey key = ObjectKey.parse(change.after().path);
    if (change.before() == null) {
      return new StoreEvent(StoreEvent.Type.ADDED, at, read(key, change.after()), null);
    }
    StoredObject before = read(key, change.before());
    if (!change.after().isDeletion()) {
      return new StoreEvent(StoreEvent.Type.MODIFIED, at, read(key, change.after()), before);
    }
    ObjectNode last = before.node();
    Json.child(last, "metadata").put("resourceVersion", Long.toString(at));
    StoredObject deleted = new StoredObject(key, at, Json.bytes(last), before.pod());
    return new StoreEvent(StoreEvent.Type.DELETED, at, deleted, before);
  }

  /** Keeps the lines of the objects and of the history. */
  private void compact() {
    Set<Version> needed = new LinkedHashSet<>(objects.values());
    for (Change change : history) {
      needed.add(change.after());
      if (change.before() != null) {
        needed.add(change.before());
      }
    }
    journal.compact(
        needed.stream().sorted(Comparator.comparingLong(version -> version.revision)).toList(),
        revision);
  }

  /**
   * Hands the listener every change after the revision and then each new one, in order and without
   * a gap. The listener is called under the store's lock and must not wait.
   *
   * @return stops it
   * @throws RevisionGoneException when changes after the revision are no longer kept
   */
  public Runnable listen(long after, Consumer<StoreEvent> listener) {
    return exclusively(() -> {
      if (after < forgotten) {
        throw new RevisionGoneException(after, forgotten);
      }
      if (after < revision) {
        history.stream()
            .filter(change -> change.after().revision > after)
            .forEach(change -> listener.accept(toEvent(change)));
      }
      listeners.add(listener);
      return () -> forget(listener);
    });
  }

  private synchronized void forget(Consumer<StoreEvent> listener) {
    listeners.remove(listener);
  }

  /** Runs the action without any other change in between. */
  public synchronized <T> T exclusively(Supplier<T> action) {
    depth++;
    try {
      return action.get();
    } finally {
      if (--depth == 0) {
        journal.release();
      }
    }
  }

  public synchronized int size() {
    return objects.size();
  }
}
