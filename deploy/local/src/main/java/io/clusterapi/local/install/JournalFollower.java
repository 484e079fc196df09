package io.clusterapi.local.install;

import io.clusterapi.local.Component;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Follows the journals of several units. */
public final class JournalFollower {
  private JournalFollower() {}

  /** Passes on new lines until this program is stopped. Each component has its own thread. */
  public static void follow(List<Component> components, BiConsumer<Component, String> show)
      throws IOException, InterruptedException {
    List<Thread> readers = new ArrayList<>();
    for (Component component : components) {
      Process journal =
          new ProcessBuilder(Systemd.journalCommand(component, "--follow", "--lines=0"))
              .redirectErrorStream(true)
              .start();
      Runtime.getRuntime().addShutdownHook(new Thread(journal::destroy));
      readers.add(
          new Thread(
              () ->
                  journal
                      .inputReader(StandardCharsets.UTF_8)
                      .lines()
                      .forEach(line -> show.accept(component, line)),
              "journal-" + component));
    }
    readers.forEach(Thread::start);
    for (Thread reader : readers) {
      reader.join();
    }
  }
}
