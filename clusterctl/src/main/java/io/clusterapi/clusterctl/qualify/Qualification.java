package io.clusterapi.clusterctl.qualify;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.generate.YamlText;
import io.clusterapi.clusterctl.progress.ClusterFollower;
import io.clusterapi.clusterctl.progress.Interruptions;
import io.clusterapi.clusterctl.progress.Waiter;
import io.clusterapi.clusterctl.validate.Validation;
import io.clusterapi.clusterctl.validate.ValidationReport;
import io.clusterapi.clusterctl.validate.ValidationRequest;
import io.clusterapi.clusterctl.validate.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The steps of a qualification. Whatever happens, a cluster that it has created is deleted. */
public final class Qualification {
  /** Clouds may still list a resource for a while after its deletion. */
  private static final Duration LISTING_DELAY = Duration.ofMinutes(2);

  /** Runs another command of clusterctl. */
  public interface Commands {
    /** Returns its exit code. */
    int run(List<String> arguments, String input, Consumer<String> output);
  }

  private final ApiClient api;
  private final TrialManifest manifest;
  private final String provider;
  private final Commands commands;
  private final Duration timeout;
  private final QualificationReport report;
  private final TrialCluster cluster;
  private final Waiter waiter = new Waiter(LISTING_DELAY, Duration.ofSeconds(15));
  private boolean stopped;
  private boolean created;

  /** The search for leftovers needs the class, also after its deletion. */
  private TrialManifest searched;

  public Qualification(
      ApiClient api,
      TrialManifest manifest,
      String provider,
      Commands commands,
      Duration timeout,
      QualificationReport report) {
    this.api = api;
    this.manifest = manifest;
    this.searched = manifest;
    this.provider = provider;
    this.commands = commands;
    this.timeout = timeout;
    this.report = report;
    this.cluster =
        new TrialCluster(
            manifest,
            new ClusterFollower(api, manifest.namespace(), manifest.name(), timeout),
            report::log);
  }

  /**
   * @param upgrade the options for {@code upgrade cluster}; empty for no upgrade
   */
  public Verdict run(ValidationRequest validation, List<String> upgrade) {
    try {
      stopped = step("check", this::check) == Verdict.FAILED;
      change(
          "create",
          () -> {
            created = true;
            cluster.create();
          });
      step("inventory", this::proveSearch);
      step("validate", () -> validate(validation));
      change("scale", cluster::scale);
      change("repair", cluster::repair);
      if (upgrade.isEmpty()) {
        step(
            "upgrade",
            () -> {
              report.log("Specify a version with --upgrade-to to test an upgrade.");
              return Verdict.NOT_TESTED;
            });
      } else {
        change("upgrade", () -> require("upgrade", upgrade));
      }
      step("validate-again", () -> validate(validation));
    } finally {
      if (created) {
        removeAll();
      }
    }
    return report.finish();
  }

  /** Runs only the last steps, for a qualification that could not finish them. */
  public Verdict cleanUp() {
    removeAll();
    return report.finish();
  }

  private void removeAll() {
    record("delete", () -> Interruptions.finish(() -> attempt(this::delete)));
    record("leftovers", () -> Interruptions.finish(() -> attempt(this::findLeftovers)));
  }

  /** The later steps need this one. Its failure is described before the cluster is deleted. */
  private void change(String name, Runnable action) {
    step(
        name,
        () -> {
          Verdict result =
              attempt(() -> {
                action.run();
                return Verdict.PASSED;
              });
          if (result == Verdict.FAILED) {
            stopped = true;
            commands.run(List.of("describe", "cluster", manifest.name()), "", report::log);
          }
          return result;
        });
  }

  private Verdict step(String name, Supplier<Verdict> action) {
    if (stopped || Thread.currentThread().isInterrupted()) {
      report.end(name, Verdict.NOT_TESTED, Duration.ZERO);
      return Verdict.NOT_TESTED;
    }
    return record(name, () -> attempt(action));
  }

  private Verdict record(String name, Supplier<Verdict> action) {
    report.begin(name);
    long start = System.nanoTime();
    Verdict result = action.get();
    report.end(name, result, Duration.ofNanos(System.nanoTime() - start));
    return result;
  }

  private Verdict attempt(Supplier<Verdict> action) {
    try {
      return action.get();
    } catch (Failure failure) {
      report.log(failure.text());
      return Thread.currentThread().isInterrupted() ? Verdict.NOT_TESTED : Verdict.FAILED;
    }
  }

  private Verdict check() {
    return switch (commands.run(
        List.of("check", "-f", "-"), YamlText.of(manifest.objects()), report::log)) {
      case 0 -> Verdict.PASSED;
      case 3 -> Verdict.NOT_TESTED;
      default -> throw new Failure("Nothing was created.", "");
    };
  }

  private Verdict validate(ValidationRequest request) {
    ValidationReport result =
        new Validation(api, cluster.awaitWorkers(manifest.workers()), request, report::log).run();
    result.lines().forEach(report::log);
    if (result.simulated()) {
      report.markSimulated();
    }
    return result.result();
  }

  /** A search that misses a running cluster would miss its leftovers too. */
  private Verdict proveSearch() {
    int machines = manifest.controlPlaneMachines() + manifest.workers();
    CloudInventory found =
        search(one -> one.gaps().isEmpty() && one.resources().size() >= machines);
    if (!found.gaps().isEmpty()) {
      return Verdict.NOT_TESTED;
    }
    if (found.resources().size() < machines) {
      throw new Failure(
          ("The search for cloud resources is incomplete: it found fewer instances than the"
                  + " cluster's %d running Machines. It may therefore also miss leftover resources.")
              .formatted(machines),
          "After the test, look for leftover resources in the cloud's console.");
    }
    return Verdict.PASSED;
  }

  private Verdict delete() {
    try {
      if (waiter.retry(() -> manifest.owns(api, manifest.cluster()))) {
        require("delete", List.of());
      }
      TrialRemains remains = new TrialRemains(api, manifest, provider, waiter);
      searched = manifest.withClass(waiter.retry(remains::findCreated));
      for (ObjectNode kept : waiter.retry(remains::delete)) {
        report.log(
            "Kept %s, because another cluster may use it. To delete it later, repeat the command with --cleanup %s"
                .formatted(TrialManifest.title(kept), manifest.name()));
      }
      return Verdict.PASSED;
    } catch (Failure failure) {
      throw new Failure(
          failure.text(),
          "The cluster may still cost money. Repeat the command with --cleanup " + manifest.name());
    }
  }

  private Verdict findLeftovers() {
    CloudInventory found = search(one -> one.judgeLeftovers() == Verdict.PASSED);
    found.resources().forEach(resource -> report.log("Left over: " + resource));
    if (!found.resources().isEmpty()) {
      report.log("These resources may cost money. Delete them with the cloud's own tools.");
    }
    return found.judgeLeftovers();
  }

  private CloudInventory search(Predicate<CloudInventory> expected) {
    CloudInventory found = waiter.until(() -> CloudInventory.fetch(api, searched), expected);
    found.lines().forEach(report::log);
    return found;
  }

  private void require(String verb, List<String> options) {
    List<String> arguments =
        new ArrayList<>(
            List.of(verb, "cluster", manifest.name(), "--timeout=" + timeout.toSeconds()));
    arguments.addAll(options);
    if (commands.run(arguments, "", report::log) != 0) {
      throw new Failure("clusterctl " + verb + " cluster did not finish.", "");
    }
  }
}
