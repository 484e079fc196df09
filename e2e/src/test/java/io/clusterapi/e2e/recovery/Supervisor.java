package io.clusterapi.e2e.recovery;

import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Restarts the services that exit, as systemd and Kubernetes do. */
public final class Supervisor implements AutoCloseable {
  private final LocalStack local;
  private final List<Component> restarted = new CopyOnWriteArrayList<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread = new Thread(this::run, "supervisor");

  private Supervisor(LocalStack local) {
    this.local = local;
  }

  public static Supervisor of(LocalStack local) {
    Supervisor supervisor = new Supervisor(local);
    supervisor.thread.start();
    return supervisor;
  }

  /** The services of a stack, with its gateway. */
  public static List<Component> services(LocalStack local) {
    return Component.services().stream().filter(local.options().components()::contains).toList();
  }

  public List<Component> restarted() {
    return List.copyOf(restarted);
  }

  private void run() {
    try {
      while (!closed.await(1, TimeUnit.SECONDS)) {
        for (Component service : services(local)) {
          if (!local.isAlive(service)) {
            restarted.add(service);
            local.startService(service);
          }
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() throws InterruptedException {
    closed.countDown();
    thread.join();
  }
}
