package io.clusterapi.simulation.postgres;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;

/** One session of the real server. Its methods must run outside the simulation. */
final class Backend {
  private static final int PROTOCOL_3 = 196_608;
  private static final int ASK_FOR_LOCKS_AFTER_MILLIS = 50;

  private final Database database;
  private final Socket socket;
  private final Messages received = new Messages();
  private final byte[] piece = new byte[65_536];
  private int process;
  private int openAnswers;
  private boolean ended;

  Backend(Database database) throws IOException {
    this.database = database;
    this.socket = new Socket(InetAddress.getLoopbackAddress(), database.port());
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(ASK_FOR_LOCKS_AFTER_MILLIS);
  }

  /** Logs in to the plane's database, with the client's other parameters. */
  void logIn(String parameters) throws IOException {
    String own = "database\0" + database.name() + "\0";
    byte[] text = parameters.replace("database\0capi\0", own).getBytes(StandardCharsets.UTF_8);
    ByteBuffer message = ByteBuffer.allocate(8 + text.length);
    send(message.putInt(message.capacity()).putInt(PROTOCOL_3).put(text).array(), 1);
  }

  /**
   * @param answers how often the server will say that it is ready for the next query
   */
  void send(byte[] messages, int answers) throws IOException {
    openAnswers += answers;
    socket.getOutputStream().write(messages);
  }

  /** Reads until all is answered, or the session waits for another one's lock. */
  byte[] receive() throws IOException, SQLException {
    ByteArrayOutputStream answer = new ByteArrayOutputStream();
    while (isBusy()) {
      try {
        int count = socket.getInputStream().read(piece);
        ended = count < 0;
        received.add(piece, Math.max(0, count));
      } catch (SocketTimeoutException _) {
        if (process != 0 && database.isBlocked(process)) {
          break;
        }
      }
      for (byte[] message = received.next(); message != null; message = received.next()) {
        answer.writeBytes(message);
        if (message[0] == 'Z') {
          openAnswers--;
        } else if (message[0] == 'K') {
          process = ByteBuffer.wrap(message).getInt(5);
        }
      }
    }
    return answer.toByteArray();
  }

  boolean isBusy() {
    return openAnswers > 0 && !ended;
  }

  boolean hasEnded() {
    return ended;
  }

  /** Returns when the server has freed the session's locks. */
  void close() throws IOException {
    try (socket) {
      if (!isBusy()) {
        socket.shutdownOutput();
        socket.setSoTimeout(0);
        socket.getInputStream().transferTo(OutputStream.nullOutputStream());
      }
    }
  }
}
