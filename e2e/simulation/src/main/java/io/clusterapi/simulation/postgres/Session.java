package io.clusterapi.simulation.postgres;

import io.clusterapi.simulation.fault.Faults;
import io.clusterapi.simulation.fault.Faults.Fault;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One client's connection through the {@link DatabaseProxy}. */
final class Session {
  private static final int ASKS_FOR_TLS = 80_877_103;
  private static final Pattern SCHEMA = Pattern.compile("set search_path to \"(\\w+)\"");

  /** The server would measure it in real time. Another name of that length sets nothing. */
  private static final String REAL_TIMEOUT = "idle_session_timeout";

  private final Database database;
  private final Faults faults;
  private final SelectionKey key;
  private final SocketChannel client;
  private final Messages received = new Messages();
  private final ByteArrayOutputStream request = new ByteArrayOutputStream();
  private final Queue<ByteBuffer> unsent = new ArrayDeque<>();
  private Backend backend;
  private String service;
  private int answers;
  private long dueAt;

  Session(Database database, Faults faults, SelectionKey key) {
    this.database = database;
    this.faults = faults;
    this.key = key;
    this.client = (SocketChannel) key.channel();
  }

  SelectionKey key() {
    return key;
  }

  boolean isOpen() {
    return client.isOpen();
  }

  /** Whether it holds a request back until {@link #dueAt}. */
  boolean hasRequest() {
    return answers > 0;
  }

  long dueAt() {
    return dueAt;
  }

  boolean waitsForALock() {
    return backend != null && backend.isBusy();
  }

  void read(ByteBuffer buffer) throws IOException {
    int count;
    while ((count = client.read(buffer.clear())) > 0) {
      received.add(buffer.array(), count);
    }
    if (count < 0) {
      close();
    } else if (backend == null) {
      greet();
    } else {
      for (byte[] message = received.next(); message != null; message = received.next()) {
        take(message);
      }
    }
  }

  private void greet() throws IOException {
    byte[] message = received.nextWithoutType();
    if (message == null) {
      return;
    }
    if (ByteBuffer.wrap(message).getInt(4) == ASKS_FOR_TLS) {
      answer(new byte[] {'N'});
      return;
    }
    String parameters = new String(message, 8, message.length - 8, StandardCharsets.UTF_8);
    backend = Database.really(() -> new Backend(database));
    answer(
        Database.really(() -> {
          backend.logIn(parameters);
          return backend.receive();
        }));
  }

  private void take(byte[] message) {
    if (message[0] == 'X') {
      close();
      return;
    }
    request.writeBytes(message[0] == 'Q' || message[0] == 'P' ? inspect(message) : message);
    if ((message[0] == 'Q' || message[0] == 'S') && answers++ == 0) {
      dueAt = System.nanoTime() + (service == null ? 0 : faults.statementDelay(service).toNanos());
    }
  }

  private byte[] inspect(byte[] statement) {
    String text = new String(statement, StandardCharsets.ISO_8859_1);
    Matcher schema = SCHEMA.matcher(text);
    if (service == null && schema.find()) {
      service = schema.group(1).replace('_', '-');
    }
    return text.replace(REAL_TIMEOUT, "-".repeat(REAL_TIMEOUT.length()))
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  /** Sends the held request, and passes its answer on. */
  void forward() throws IOException {
    if (breaks(Fault.LOST_STATEMENT, "before a statement")) {
      return;
    }
    byte[] answer =
        Database.really(() -> {
          database.tellTime();
          backend.send(request.toByteArray(), answers);
          return backend.receive();
        });
    request.reset();
    answers = 0;
    if (!breaks(Fault.LOST_ANSWER, "after a statement")) {
      answer(answer);
    }
  }

  /** Passes on an answer that waited for a lock. */
  void resume() throws IOException {
    answer(Database.really(backend::receive));
  }

  private boolean breaks(Fault fault, String step) {
    if (service != null && (faults.crashes(service, step) || faults.strikes(fault, service, ""))) {
      close();
    }
    return !isOpen();
  }

  private void answer(byte[] bytes) throws IOException {
    unsent.add(ByteBuffer.wrap(bytes));
    flush();
    if (backend != null && backend.hasEnded()) {
      close();
    }
  }

  void flush() throws IOException {
    while (!unsent.isEmpty()) {
      client.write(unsent.peek());
      if (unsent.peek().hasRemaining()) {
        break;
      }
      unsent.remove();
    }
    key.interestOps(SelectionKey.OP_READ | (unsent.isEmpty() ? 0 : SelectionKey.OP_WRITE));
  }

  void close() {
    Database.really(() -> {
      client.close();
      if (backend != null) {
        backend.close();
        backend = null;
      }
      return null;
    });
  }
}
