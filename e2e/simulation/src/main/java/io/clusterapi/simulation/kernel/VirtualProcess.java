package io.clusterapi.simulation.kernel;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.Channel;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The threads and sockets of one program. A thread belongs to the process of the thread that
 * started it.
 */
public final class VirtualProcess {
  private static final AtomicLong IDS = new AtomicLong();

  private final long id = IDS.incrementAndGet();
  private final Scheduler scheduler;
  private final String name;
  private final long seed;
  private final Map<String, String> environment;
  private final Map<String, SplittableRandom> randoms = new HashMap<>();
  private final Map<Object, Object> own = new HashMap<>();
  private final List<Closeable> sockets = new ArrayList<>();
  private final List<Runnable> afterEnd = new ArrayList<>();
  private int pruneAt = 64;
  private boolean alive = true;
  private Predicate<InetSocketAddress> unreachable = _ -> false;

  /** How far its wall clock is ahead of the simulation's. */
  long clockOffsetNanos;

  VirtualProcess(Scheduler scheduler, String name, long seed, Map<String, String> environment) {
    this.scheduler = scheduler;
    this.name = name;
    this.seed = seed;
    this.environment = environment;
  }

  /** The process of the calling thread; empty outside a simulation. */
  public static Optional<VirtualProcess> find() {
    Task me = Scheduler.currentTask();
    return me == null ? Optional.empty() : Optional.of(me.process);
  }

  /** The process of the calling thread. */
  public static VirtualProcess current() {
    return find().orElseThrow(() -> new IllegalStateException("this thread is not simulated"));
  }

  public String name() {
    return name;
  }

  /** Tells it from every other process, as a process ID does. */
  public long id() {
    return id;
  }

  /** Whether the calling thread belongs to the process with this ID. */
  public static boolean isCurrent(long id) {
    Task me = Scheduler.currentTask();
    return me != null && me.process.id == id;
  }

  /** Ends the calling thread's process, and does not return. */
  public static void halt() {
    current().kill();
    throw new Killed();
  }

  public boolean isAlive() {
    return alive;
  }

  public Scheduler scheduler() {
    return scheduler;
  }

  Map<String, String> environment() {
    return environment;
  }

  long seed() {
    return seed;
  }

  /** Random numbers for one purpose. They do not depend on what other purposes have drawn. */
  public SplittableRandom random(String purpose) {
    SplittableRandom random = randoms.get(purpose);
    if (random == null) {
      random = new SplittableRandom(Scheduler.mix(seed, purpose.hashCode()));
      randoms.put(purpose, random);
    }
    return random;
  }

  /** This process's instance of something that a real process has once. */
  @SuppressWarnings("unchecked") // Each key has one type.
  public <T> T own(Object key, Supplier<T> create) {
    Object value = own.get(key);
    if (value == null) {
      value = create.get();
      own.put(key, value);
    }
    return (T) value;
  }

  /** Sets its wall clock this far ahead of the simulation's. Its timers keep their pace. */
  public void shiftClock(Duration offset) {
    scheduler.noteClockSet();
    clockOffsetNanos = offset.toNanos();
  }

  /** Starts a thread in this process. */
  public Thread start(String threadName, Runnable work) {
    Task me = Scheduler.currentTask();
    VirtualProcess caller = me.process;
    Thread thread = new Thread(work, threadName);
    thread.setDaemon(true);
    me.process = this;
    try {
      thread.start();
    } finally {
      me.process = caller;
    }
    return thread;
  }

  /** Runs the action in the thread that ends this process. It must not wait. */
  public void whenEnded(Runnable action) {
    afterEnd.add(action);
  }

  /** Ends it as SIGKILL does: its sockets close, and none of its threads goes on with its work. */
  public void kill() {
    if (!alive) {
      return;
    }
    alive = false;
    // A selector keeps the descriptors of its closed channels, so the selectors go first.
    sockets.stream().filter(Selector.class::isInstance).forEach(VirtualProcess::close);
    sockets.forEach(VirtualProcess::close);
    sockets.clear();
    scheduler.unwind(this);
    afterEnd.forEach(Runnable::run);
  }

  /** Breaks its channels to these addresses, and lets no new one connect until the next call. */
  public void cutOff(Predicate<InetSocketAddress> addresses) throws IOException {
    unreachable = addresses;
    for (Closeable socket : sockets) {
      if (socket instanceof SocketChannel channel
          && channel.isConnected()
          && isCutOff(channel.getRemoteAddress())) {
        // Its selector would not report a closed channel.
        channel.shutdownInput().shutdownOutput();
      }
    }
  }

  boolean isCutOff(SocketAddress address) {
    return address instanceof InetSocketAddress remote && unreachable.test(remote);
  }

  void opened(Closeable socket) {
    if (sockets.size() >= pruneAt) {
      sockets.removeIf(VirtualProcess::isClosed);
      pruneAt = 64 + 2 * sockets.size();
    }
    sockets.add(socket);
  }

  private static boolean isClosed(Closeable socket) {
    return (socket instanceof Channel channel && !channel.isOpen())
        || (socket instanceof Selector selector && !selector.isOpen())
        || (socket instanceof Socket plain && plain.isClosed());
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException | RuntimeException _) {
      // Its constructor failed, so it has no descriptor.
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
