package io.clusterapi.simulation.kernel;

import java.io.Closeable;
import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The JDK's ways to wait for sockets, for simulated threads. Each socket sends without delay: the
 * system's timers run in real time.
 */
public final class SocketCalls {
  private static final int POLLIN = 1;
  private static final int POLLOUT = 4;
  private static final int MOST_SPINS = 200;
  private static final long SPIN_NANOS = 5_000;
  private static final int FITS_A_READY_SOCKET = 8192;

  private SocketCalls() {}

  /** The agent opens {@code sun.nio.ch} to this package. */
  private static final class Jdk {
    static final Method POLL =
        find("sun.nio.ch.Net", "poll", FileDescriptor.class, int.class, long.class);
    static final Method SET_BLOCKING =
        find("sun.nio.ch.IOUtil", "configureBlocking", FileDescriptor.class, boolean.class);
    static final Method DESCRIPTOR = find("sun.nio.ch.SelChImpl", "getFD");

    private static Method find(String type, String name, Class<?>... parameters) {
      try {
        Method method = Class.forName(type).getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
      } catch (ReflectiveOperationException e) {
        throw new LinkageError("this JDK has no " + type + "." + name, e);
      }
    }
  }

  /** A selector that a simulated thread uses. */
  private static final class Selection implements BooleanSupplier {
    final Selector selector;
    Task waiter;
    boolean woken;
    int selected;

    Selection(Selector selector) {
      this.selector = selector;
    }

    @Override
    public boolean getAsBoolean() {
      try {
        selected = selector.selectNow();
        return selected > 0;
      } catch (IOException | ClosedSelectorException _) {
        return true;
      }
    }
  }

  /** The agent calls this at the end of the constructors of channels and selectors. */
  public static void opened(Object socket) {
    Task me = Scheduler.currentTask();
    if (me == null) {
      return;
    }
    if (!me.process.isAlive()) {
      throw new Killed();
    }
    me.process.opened((Closeable) socket);
  }

  @Replaces("java.nio.channels.Selector.select")
  public static int select(Selector selector) throws IOException {
    return select(selector, 0);
  }

  @Replaces("java.nio.channels.Selector.select")
  public static int select(Selector selector, long millis) throws IOException {
    Task me = Scheduler.currentTask();
    if (me == null) {
      return selector.select(millis);
    }
    Selection selection = selection(me.process, selector);
    selection.selected = 0;
    if (!selection.woken && !me.thread.isInterrupted()) {
      selection.waiter = me;
      await(me, selection, millis == 0 ? -1 : millis);
      selection.waiter = null;
    }
    selection.woken = false;
    return selection.selected > 0 ? selection.selected : selector.selectNow();
  }

  /** Netty spins through the last microseconds before a timer, which would never pass here. */
  @Replaces(
      value = "java.nio.channels.Selector.selectNow",
      callers = "io.netty.channel.nio.NioEventLoop")
  public static int selectNow(Selector selector) throws IOException {
    Task me = Scheduler.currentTask();
    if (me != null && ++me.spins > MOST_SPINS) {
      me.process.scheduler().await(me, SPIN_NANOS);
    }
    return selector.selectNow();
  }

  @Replaces("java.nio.channels.Selector.wakeup")
  public static Selector wakeup(Selector selector) {
    Task me = Scheduler.currentTask();
    if (me == null) {
      return selector.wakeup();
    }
    Selection selection = selection(me.process, selector);
    selection.woken = true;
    if (selection.waiter != null) {
      me.process.scheduler().wake(selection.waiter);
    }
    return selector;
  }

  private static Selection selection(VirtualProcess process, Selector selector) {
    List<Selection> all = process.scheduler().shared("selectors", ArrayList::new);
    for (Selection selection : all) {
      if (selection.selector == selector) {
        return selection;
      }
    }
    all.removeIf(selection -> !selection.selector.isOpen());
    all.add(new Selection(selector));
    return all.getLast();
  }

  /** A {@link Socket} waits here, since {@link #connect} has made its descriptor non-blocking. */
  @Replaces(value = "sun.nio.ch.Net.poll", callers = "sun.nio.ch.")
  public static int poll(FileDescriptor socket, int event, long millis) throws IOException {
    Task me = Scheduler.currentTask();
    if (me == null) {
      return realPoll(socket, event, millis);
    }
    if (millis != 0) {
      await(me, () -> isReady(socket, event), millis);
    }
    return realPoll(socket, event, 0);
  }

  /** A socket that has connected within a time limit would go back to blocking. */
  @Replaces(value = "sun.nio.ch.IOUtil.configureBlocking", callers = "sun.nio.ch.NioSocketImpl")
  public static void configureBlocking(FileDescriptor socket, boolean blocking) {
    call(Jdk.SET_BLOCKING, null, socket, blocking && Scheduler.currentTask() == null);
  }

  @Replaces("java.net.Socket.connect")
  public static void connect(Socket socket, SocketAddress address) throws IOException {
    connect(socket, address, 0);
  }

  @Replaces("java.net.Socket.connect")
  public static void connect(Socket socket, SocketAddress address, int millis) throws IOException {
    boolean simulated = Scheduler.currentTask() != null;
    opened(socket);
    socket.connect(address, simulated && millis == 0 ? Integer.MAX_VALUE : millis);
    if (simulated) {
      socket.setTcpNoDelay(true);
    }
  }

  @Replaces("java.nio.channels.SocketChannel.connect")
  public static boolean connect(SocketChannel channel, SocketAddress address) throws IOException {
    Task me = Scheduler.currentTask();
    if (me != null && me.process.isCutOff(address)) {
      throw new NoRouteToHostException("No route to host");
    }
    return channel.connect(address);
  }

  @Replaces("java.nio.channels.ServerSocketChannel.accept")
  public static SocketChannel accept(ServerSocketChannel server) throws IOException {
    awaitIfBlocking(server, POLLIN);
    SocketChannel accepted = server.accept();
    if (accepted != null && Scheduler.currentTask() != null) {
      accepted.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }
    return accepted;
  }

  @Replaces("java.nio.channels.SocketChannel.read")
  public static int read(SocketChannel channel, ByteBuffer target) throws IOException {
    awaitIfBlocking(channel, POLLIN);
    return channel.read(target);
  }

  @Replaces(value = "java.nio.channels.ReadableByteChannel.read", callers = "io.fabric8.")
  public static int read(ReadableByteChannel channel, ByteBuffer target) throws IOException {
    awaitIfBlocking(channel, POLLIN);
    return channel.read(target);
  }

  @Replaces(value = "java.nio.channels.WritableByteChannel.write", callers = "io.fabric8.")
  public static int write(WritableByteChannel channel, ByteBuffer source) throws IOException {
    if (!(channel instanceof SelectableChannel socket && socket.isBlocking())) {
      return channel.write(source);
    }
    int size = source.remaining();
    while (source.hasRemaining()) {
      awaitIfBlocking(channel, POLLOUT);
      int piece = Math.min(source.remaining(), FITS_A_READY_SOCKET);
      source.position(source.position() + channel.write(source.slice(source.position(), piece)));
    }
    return size;
  }

  @Replaces("java.nio.channels.SocketChannel.write")
  public static int write(SocketChannel channel, ByteBuffer source) throws IOException {
    return write((WritableByteChannel) channel, source);
  }

  private static void awaitIfBlocking(Object channel, int event) {
    Task me = Scheduler.currentTask();
    if (me != null && channel instanceof SelectableChannel socket && socket.isBlocking()) {
      FileDescriptor descriptor = (FileDescriptor) call(Jdk.DESCRIPTOR, socket);
      BooleanSupplier ready = () -> !socket.isOpen() || isReady(descriptor, event);
      while (!me.thread.isInterrupted() && !ready.getAsBoolean()) {
        await(me, ready, -1);
      }
    }
  }

  private static void await(Task me, BooleanSupplier ready, long millis) {
    me.socketReady = ready;
    me.process
        .scheduler()
        .await(me, millis < 0 ? Scheduler.NEVER : TimeUnit.MILLISECONDS.toNanos(millis));
  }

  private static boolean isReady(FileDescriptor socket, int event) {
    return realPoll(socket, event, 0) != 0;
  }

  private static int realPoll(FileDescriptor socket, int event, long millis) {
    return (Integer) call(Jdk.POLL, null, socket, event, millis);
  }

  private static Object call(Method method, Object receiver, Object... arguments) {
    try {
      return method.invoke(receiver, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(method + " failed", e);
    }
  }
}
