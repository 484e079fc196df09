package io.clusterapi.e2e.stack;

import io.clusterapi.simulation.Simulation;
import io.clusterapi.simulation.kernel.VirtualProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/** A command that runs as a process of the simulation, so that a test can kill it at any step. */
final class SimulatedCommand extends Process {
  private static final int KILLED = 137;
  private static final int END = -1;

  private final VirtualProcess process;
  private final BlockingQueue<Integer> output = new LinkedBlockingQueue<>();
  private final CountDownLatch ended = new CountDownLatch(1);
  private int exitCode = KILLED;

  SimulatedCommand(String name, ToIntFunction<PrintWriter> command) {
    process = Simulation.current().scheduler().newProcess(name, Map.of());
    process.whenEnded(() -> {
      output.add(END);
      ended.countDown();
    });
    OutputStream out =
        new OutputStream() {
          @Override
          public void write(int value) {
            if (process.isAlive()) {
              output.add(value & 0xff);
            }
          }
        };
    process.start(
        name,
        () -> {
          try {
            int code = command.applyAsInt(new PrintWriter(out, true, StandardCharsets.UTF_8));
            exitCode = process.isAlive() ? code : KILLED;
          } finally {
            process.kill();
          }
        });
  }

  @Override
  public InputStream getInputStream() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        try {
          int value = output.take();
          if (value == END) {
            output.add(END);
          }
          return value;
        } catch (InterruptedException e) {
          throw new IOException(e);
        }
      }

      /** Waits for the first byte only, as a pipe does. */
      @Override
      public int read(byte[] target, int offset, int length) throws IOException {
        return super.read(target, offset, Math.min(length, Math.max(1, output.size())));
      }
    };
  }

  @Override
  public InputStream getErrorStream() {
    return InputStream.nullInputStream();
  }

  @Override
  public OutputStream getOutputStream() {
    return OutputStream.nullOutputStream();
  }

  @Override
  public int waitFor() throws InterruptedException {
    ended.await();
    return exitCode;
  }

  @Override
  public boolean waitFor(long time, TimeUnit unit) throws InterruptedException {
    return ended.await(time, unit);
  }

  @Override
  public int exitValue() {
    if (process.isAlive()) {
      throw new IllegalThreadStateException(process + " has not ended");
    }
    return exitCode;
  }

  @Override
  public void destroy() {
    process.kill();
  }
}
