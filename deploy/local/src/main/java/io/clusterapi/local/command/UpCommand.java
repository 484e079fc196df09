package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.ProcessIdentity;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackListener;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.terminal.Terminal;
import io.clusterapi.model.ProviderCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "up",
    description =
        "Starts a local management plane. It runs until you press Ctrl-C, unless you add --detach.",
    mixinStandardHelpOptions = true)
final class UpCommand implements Callable<Integer> {
  static final String WHEN_NONE_IS_CHOSEN = "aws";

  @ParentCommand private Capi capi;

  @Option(names = "--detach", description = "Runs in the background. Stop it with ./capi down.")
  private boolean detach;

  @Option(
      names = "--cloud",
      paramLabel = "sim|real",
      description =
          "Uses simulated clouds, or real clouds with credentials from the environment. Default: the previous choice, or sim at the first start.")
  private CloudChoice cloud;

  @Option(
      names = "--infrastructure",
      split = ",",
      paramLabel = "PROVIDER",
      description =
          "Comma-separated providers to run, or all."
              + " Providers that were used before, or that are listed in capi.local.providers, always run too."
              + " If there are no such providers, the default is aws.")
  private List<String> more = List.of();

  private final CountDownLatch allEnded = new CountDownLatch(1);
  private final Set<Component> alive = new TreeSet<>();

  @Override
  public Integer call() throws Exception {
    capi.rejectOnInstallation("start");
    Options asked = Options.of(capi.project(), capi.settings());
    capi.warnOfSettings();
    List<String> chosen = expand(more);
    if (chosen.isEmpty()
        && capi.settings().providers().isEmpty()
        && asked.state().infrastructures().isEmpty()) {
      chosen = List.of(WHEN_NONE_IS_CHOSEN);
    }
    for (String infrastructure : chosen) {
      asked = asked.withInfrastructure(infrastructure);
    }
    CloudChoice wanted =
        cloud != null ? cloud : asked.launcher().cloud().map(CloudChoice::valueOf).orElse(null);
    CloudChoice clouds = StoredCloudChoice.of(asked).forStart(wanted, null);
    if (cloud == null && clouds == CloudChoice.real) {
      capi.terminal().line("Using real clouds, as recorded in the state directory.");
    }
    BringUp bringUp =
        new BringUp(clouds.on(asked).withEndsWithThisJvm(!detach), capi.terminal(), this::ended);
    Options options = bringUp.options();
    alive.addAll(options.components());
    Optional<LocalStack> started = bringUp.run();
    NextSteps.print(capi.terminal(), options);
    if (detach || started.isEmpty()) {
      return 0;
    }
    stay(options, started.get());
    return 0;
  }

  /** The providers that the values of {@code --infrastructure} name. */
  static List<String> expand(List<String> more) {
    List<String> known = ProviderCatalog.names();
    for (String each : more) {
      if (!each.equals("all") && !known.contains(each)) {
        throw new Failure(
            "There is no provider %s.".formatted(each),
            "Choose from %s, or all.".formatted(String.join(", ", known)));
      }
    }
    return more.stream()
        .flatMap(
            each -> each.equals("all") ? Component.infrastructures().stream() : Stream.of(each))
        .distinct()
        .toList();
  }

  private void stay(Options options, LocalStack stack) throws InterruptedException {
    Terminal terminal = capi.terminal();
    new ProcessRecord("launcher", ProcessIdentity.of(ProcessHandle.current()).orElseThrow(), 0)
        .write(options.state().launcherRecord());
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  terminal.line("");
                  terminal.line("Stopping.");
                  stack.close();
                  // Includes components that another command has restarted meanwhile.
                  new StackRecords(options.state()).stopAll(StackListener.NONE);
                  forget(options);
                },
                "stop-stack"));
    terminal.line("Press Ctrl-C to stop.");
    allEnded.await();
  }

  private static void forget(Options options) {
    try {
      Files.deleteIfExists(options.state().launcherRecord());
    } catch (IOException _) {
      // The record of a dead process is detected by the next command.
      return;
    }
  }

  private synchronized void ended(Component component, int exitCode) {
    capi.terminal()
        .line(
            ("%s exited unexpectedly (exit code %d).%nSee why: ./capi logs %s   Start it"
                    + " again: ./capi up --detach")
                .formatted(component.id(), exitCode, component.id()));
    alive.remove(component);
    if (alive.isEmpty()) {
      allEnded.countDown();
    }
  }
}
