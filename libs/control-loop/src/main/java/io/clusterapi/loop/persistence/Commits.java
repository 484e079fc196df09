package io.clusterapi.loop.persistence;

import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.persistence.seal.SecretSeal;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.schemas.EventCodec;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/**
 * The only way to write state. Each transition is one statement. Transitions that arrive while a
 * statement runs share the next one: a burst of 64 transitions costs one round trip and one flush
 * of the log instead of 64.
 *
 * <p>The statements of one process follow each other, and the clock row orders them across
 * processes. So the journal entries leave this class in the order of their revisions. A replica
 * reads the entries of the other replicas between its own statements.
 */
@ApplicationScoped
@Startup(Interceptor.Priority.PLATFORM_AFTER)
public class Commits {
  private static final Logger LOG = Logger.getLogger(Commits.class);
  private static final int MOST_IN_ONE = 64;
  private static final Duration LOOK_AGAIN = Duration.ofMillis(300);

  private final Journal journal;
  private final SecretSeal seal;
  private final Clock clock;
  private final Leadership leadership;
  private final ReplicaCommits replica;
  private final EventCodec codec = new EventCodec();
  private final Counter transitions;
  private final Counter conflicts;
  private final Counter rows;
  private final Counter characters;

  private final Deque<Waiting> queue = new ArrayDeque<>();

  /** Parts of a batch that was refused as a whole. They go before the transitions in the queue. */
  private final Deque<List<Waiting>> parts = new ArrayDeque<>();

  private boolean busy;

  /** A statement failed without an answer from the database, so it may have been committed. */
  private volatile boolean unsure;

  private boolean looksAgain;

  /** The newest revision that another replica is known to have committed. */
  private long announced;

  private final List<Listener> listeners = new CopyOnWriteArrayList<>();

  private record Waiting(
      Transition transition,
      ClusterKey origin,
      boolean request,
      UniEmitter<? super List<JournalEntry>> answer) {}

  /** Called after every commit of this process or of another replica, in order. */
  @FunctionalInterface
  public interface Listener {
    /**
     * @param origin cluster whose planning made the change, null for other changes
     */
    void committed(List<JournalEntry> entries, ClusterKey origin);
  }

  @Inject
  public Commits(
      Journal journal,
      SecretSeal seal,
      Clock clock,
      Leadership leadership,
      ReplicaCommits replica,
      MeterRegistry metrics) {
    this.journal = journal;
    this.seal = seal;
    this.clock = clock;
    this.leadership = leadership;
    this.replica = replica;
    this.transitions =
        Counter.builder("capi.transitions").description("Transitions committed").register(metrics);
    this.rows =
        Counter.builder("capi.transitions.rows")
            .description(
                "Number of objects, internal controller states, records, commands and operations"
                    + " committed to the database")
            .register(metrics);
    this.characters =
        Counter.builder("capi.transitions.characters")
            .description("Size of the committed changes as JSON")
            .register(metrics);
    this.conflicts =
        Counter.builder("capi.transitions.conflicts")
            .description(
                "Commits that were rejected because an object had been modified concurrently")
            .register(metrics);
  }

  /**
   * Commits the step of a move, which only the leader may, and answers its journal entries, with
   * revisions. Fails with {@link ResourceStore.Conflict}, {@link ResourceStore.AlreadyExists} or
   * {@link AlreadyTaken}, and writes nothing then.
   */
  public Uni<List<JournalEntry>> commit(Transition transition) {
    return commit(transition, null);
  }

  /** As {@link #commit(Transition)}, for the planning of a cluster. */
  public Uni<List<JournalEntry>> commit(Transition transition, ClusterKey origin) {
    return enqueue(transition, origin, false);
  }

  /** As {@link #commit(Transition)}, for the write of a client. Every replica may do it. */
  Uni<List<JournalEntry>> commitRequest(Transition transition) {
    return enqueue(transition, null, true);
  }

  /** Reads the entries of other replicas up to a revision that one of them has committed. */
  public void follow(long revision) {
    synchronized (queue) {
      announced = Math.max(announced, revision);
      if (busy) {
        return;
      }
      busy = true;
    }
    next();
  }

  /** Completes when the listeners know all that any replica has committed or is committing. */
  public Uni<Void> followAll() {
    // A replica reads the entries before each commit of its own, even an empty one.
    return submit(Transition.EMPTY, null, true).replaceWithVoid();
  }

  private Uni<List<JournalEntry>> enqueue(
      Transition transition, ClusterKey origin, boolean request) {
    return transition.isEmpty()
        ? Uni.createFrom().item(List.of())
        : submit(transition, origin, request);
  }

  private Uni<List<JournalEntry>> submit(
      Transition transition, ClusterKey origin, boolean request) {
    return Uni.createFrom()
        .emitter(emitter -> {
          synchronized (queue) {
            queue.add(new Waiting(transition, origin, request, emitter));
            if (busy) {
              return;
            }
            busy = true;
          }
          next();
        });
  }

  public void onCommit(Listener listener) {
    listeners.add(listener);
  }

  private void next() {
    List<Waiting> batch = new ArrayList<>();
    long behind;
    synchronized (queue) {
      behind = announced;
      if (!parts.isEmpty()) {
        batch.addAll(parts.poll());
      } else if (queue.isEmpty() && !unsure && behind <= journal.newest()) {
        busy = false;
        return;
      }
      Set<String> touched = new HashSet<>();
      boolean open = batch.isEmpty();
      while (open && !queue.isEmpty() && batch.size() < MOST_IN_ONE) {
        Set<String> more = queue.peek().transition().touches();
        if (more.stream().anyMatch(touched::contains)) {
          break;
        }
        touched.addAll(more);
        batch.add(queue.poll());
      }
    }
    if (unsure) {
      catchUp(batch);
    } else if (batch.isEmpty()) {
      readOthers(behind).subscribe().with(_ -> next(), this::skipAnnounced);
    } else {
      write(batch);
    }
  }

  private Uni<Void> readOthers(long revision) {
    return replica.readUpTo(revision, entries -> tell(entries, null));
  }

  /** The replica hears the newest revision again with the next confirmation of its locks. */
  private void skipAnnounced(Throwable failure) {
    LOG.warnf("the change journal could not be read from the database: %s", failure.getMessage());
    synchronized (queue) {
      announced = 0;
    }
    next();
  }

  /**
   * Publishes a commit whose answer was lost, before the next write. Otherwise a command in it
   * would stay in the journal until the next commit, and no cluster in memory would learn of the
   * change.
   */
  private void catchUp(List<Waiting> batch) {
    replica
        .awaitClock()
        .chain(this::readOthers)
        .subscribe()
        .with(
            _ -> {
              unsure = false;
              if (batch.isEmpty()) {
                next();
              } else {
                write(batch);
              }
            },
            failure -> {
              if (batch.isEmpty()) {
                lookAgain();
              } else {
                failed(batch, failure, false);
              }
            });
  }

  private void lookAgain() {
    synchronized (queue) {
      if (queue.isEmpty()) {
        busy = false;
        if (!looksAgain) {
          looksAgain = true;
          Uni.createFrom()
              .voidItem()
              .onItem()
              .delayIt()
              .by(LOOK_AGAIN)
              .subscribe()
              .with(_ -> look());
        }
        return;
      }
    }
    next();
  }

  private void look() {
    synchronized (queue) {
      looksAgain = false;
      if (busy || !unsure) {
        return;
      }
      busy = true;
    }
    next();
  }

  /** If the entries around the commit cannot be read, its answer counts as lost. */
  private void write(List<Waiting> batch) {
    TransitionJson json = new TransitionJson(seal, codec);
    try {
      batch.forEach(waiting -> json.add(waiting.transition()));
    } catch (RuntimeException e) {
      failed(batch, e, true);
      return;
    }
    ReplicaCommits.Conditions conditions = new ReplicaCommits.Conditions();
    for (Waiting waiting : batch) {
      if (waiting.origin() != null) {
        conditions.addPlan(waiting.transition(), waiting.origin());
      } else if (waiting.request()) {
        conditions.addRequest(waiting.transition());
      } else {
        conditions.addMove(leadership.term());
      }
    }
    AtomicBoolean mayBeStored = new AtomicBoolean(true);
    replica
        .write(json, conditions)
        .onFailure(Refusals::storedNothing)
        .invoke(() -> mayBeStored.set(false))
        .chain(written ->
            readOthers(written.base())
                .map(_ -> committed(batch, json, written.base()))
                .call(() -> readOthers(written.newest())))
        .subscribe()
        .with(
            entries -> answer(batch, entries),
            failure -> {
              if (mayBeStored.get()) {
                lost(batch, failure);
              } else {
                failed(batch, failure, Refusals.isRefused(failure));
              }
            });
  }

  /** Planners and moves read again before they repeat a commit. A client must be told to do so. */
  private void lost(List<Waiting> batch, Throwable failure) {
    unsure = true;
    LOG.warnf("the database did not confirm %d commits: %s", batch.size(), failure.getMessage());
    for (Waiting waiting : batch) {
      boolean ofClient = waiting.request() && !waiting.transition().isEmpty();
      waiting.answer().fail(ofClient ? new ResourceStore.OutcomeUnknown(failure) : failure);
    }
    next();
  }

  /** Tells the listeners, and answers the entries of each transition. */
  private List<List<JournalEntry>> committed(List<Waiting> batch, TransitionJson json, long base) {
    transitions.increment(batch.size());
    rows.increment(json.rows());
    characters.increment(json.length());
    List<List<JournalEntry>> all = new ArrayList<>();
    List<JournalEntry> entries = json.entries(base, clock.instant());
    journal.append(entries);
    // The entries of the whole batch are ordered: resources, records, commands. Each transition
    // gets its own.
    int resource = 0;
    int record = resource + batch.stream().mapToInt(w -> w.transition().resources().size()).sum();
    int command = record + batch.stream().mapToInt(w -> w.transition().records().size()).sum();
    for (Waiting waiting : batch) {
      Transition transition = waiting.transition();
      List<JournalEntry> own = new ArrayList<>();
      own.addAll(entries.subList(resource, resource += transition.resources().size()));
      own.addAll(entries.subList(record, record += transition.records().size()));
      own.addAll(entries.subList(command, command += transition.commands().size()));
      tell(own, waiting.origin());
      all.add(own);
    }
    return all;
  }

  private void answer(List<Waiting> batch, List<List<JournalEntry>> entries) {
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).answer().complete(entries.get(i));
    }
    next();
  }

  private void tell(List<JournalEntry> entries, ClusterKey origin) {
    for (Listener listener : listeners) {
      try {
        listener.committed(entries, origin);
      } catch (RuntimeException e) {
        // The commit stands, and the transitions behind it must continue.
        LOG.errorf(e, "a commit listener failed");
      }
    }
  }

  private void failed(List<Waiting> batch, Throwable failure, boolean refused) {
    unsure |= !refused;
    Set<String> stale = Refusals.stale(failure);
    if (batch.size() > 1 && batch.stream().anyMatch(waiting -> expects(waiting, stale))) {
      withoutStale(batch, failure, stale);
      return;
    }
    if (batch.size() > 1 && refused) {
      // The database refuses one of them, and the others must not fail with it. Halving finds it
      // among 64 with about a dozen statements.
      int half = batch.size() / 2;
      synchronized (queue) {
        parts.addFirst(List.copyOf(batch.subList(half, batch.size())));
        parts.addFirst(List.copyOf(batch.subList(0, half)));
      }
      next();
      return;
    }
    if (batch.size() > 1) {
      LOG.warnf(
          "%d commits could not be written to the database: %s",
          batch.size(), failure.getMessage());
      batch.forEach(waiting -> waiting.answer().fail(failure));
      next();
      return;
    }
    Throwable answer = Refusals.translate(batch.getFirst().transition(), failure);
    if (answer instanceof ResourceStore.Conflict) {
      conflicts.increment();
    } else if (answer == failure) {
      LOG.warnf("a commit could not be written to the database: %s", failure.getMessage());
    }
    batch.getFirst().answer().fail(answer);
    next();
  }

  /**
   * The database names the objects that had changed in the meantime. Their transitions are refused,
   * and the next statement writes all others.
   */
  private void withoutStale(List<Waiting> batch, Throwable failure, Set<String> stale) {
    List<Waiting> rest = new ArrayList<>();
    List<Waiting> refused = new ArrayList<>();
    batch.forEach(waiting -> (expects(waiting, stale) ? refused : rest).add(waiting));
    if (!rest.isEmpty()) {
      synchronized (queue) {
        parts.addFirst(rest);
      }
    }
    conflicts.increment(refused.size());
    refused.forEach(
        waiting -> waiting.answer().fail(Refusals.translate(waiting.transition(), failure)));
    next();
  }

  private static boolean expects(Waiting waiting, Set<String> uids) {
    return waiting.transition().resources().stream()
            .anyMatch(
                write -> write.change() != ResourceChange.Type.ADDED && uids.contains(write.uid()))
        || waiting.transition().memories().stream().anyMatch(write -> uids.contains(write.uid()));
  }

  /** An earlier transition already applied the command. */
  public static final class AlreadyTaken extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public AlreadyTaken() {
      super("the command was already applied");
    }
  }
}
