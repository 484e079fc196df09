package io.clusterapi.provider.driver;

import io.clusterapi.loop.move.Surveyor.Survey;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.UpstreamObject;
import io.smallrye.mutiny.TimeoutException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Walks the parts that an upstream object's controller wants, and finds a resource for each. It
 * blocks and changes nothing. A part without a resource would be created, and so forbids the move.
 */
public final class PartSurvey {
  private final Map<String, PartDriver> drivers;
  private final Inheritance inheritance;
  private final UpstreamObject upstreamObject;
  private final long now;
  private final Map<String, PartState> parts = new TreeMap<>();
  private final Map<String, PartOutcome> resources = new HashMap<>();
  private final Set<String> asked = new HashSet<>();
  private final List<String> problems = new ArrayList<>();

  public PartSurvey(
      Collection<? extends PartDriver> drivers,
      Inheritance inheritance,
      UpstreamObject upstreamObject,
      Instant now) {
    this.drivers =
        drivers.stream().collect(Collectors.toMap(PartDriver::kind, Function.identity()));
    this.inheritance = inheritance;
    this.upstreamObject = upstreamObject;
    this.now = now.toEpochMilli();
  }

  /** The memory of the result is the object's {@link Parts}, unless there are problems. */
  public Survey run() {
    try {
      inheritance.findNamed(upstreamObject).forEach(named -> add(named.spec(), named.found()));
      Optional<String> refusal = upstreamObject.refusal().apply(new Parts(parts));
      if (refusal.isPresent()) {
        return Survey.refusal("is rejected: " + refusal.get());
      }
      DesiredParts desired = walk();
      if (problems.isEmpty()) {
        finish(desired);
      }
    } catch (CloudException | OperationFailure failure) {
      return Survey.refusal("cannot be taken over: " + failure.getMessage());
    } catch (TimeoutException _) {
      return Survey.refusal(
          "cannot be looked up: the cloud does not answer.\nRun the command again.");
    }
    return problems.isEmpty()
        ? describe(new Parts(parts).plannedWith(upstreamObject.account()))
        : new Survey(List.of(), problems, null);
  }

  /** The survey of parts that are known. */
  public static Survey describe(Parts known) {
    return new Survey(
        known.parts().values().stream()
            .filter(part -> !part.adopted())
            .map(part -> part.key() + " " + part.id())
            .toList(),
        List.of(),
        known);
  }

  private DesiredParts walk() {
    while (true) {
      DesiredParts desired = upstreamObject.desired().apply(new Parts(parts));
      List<PartSpec> next =
          desired.parts().stream()
              .filter(spec ->
                  !asked.contains(spec.key()) && inputKeys(spec).allMatch(parts::containsKey))
              .toList();
      if (next.isEmpty()) {
        return desired;
      }
      next.forEach(this::lookUp);
    }
  }

  private void lookUp(PartSpec spec) {
    asked.add(spec.key());
    PartDriver driver = drivers.get(spec.kind());
    PartTry attempt = attempt(spec, upstreamObject.owner(), upstreamObject.account(), parts);
    Optional<PartOutcome> found =
        spec.adopted()
            ? Inheritance.await(driver.find(attempt))
                .map(id -> Inheritance.await(driver.configure(attempt, id)))
            : inheritance.find(upstreamObject, attempt, driver);
    if (found.isPresent()) {
      add(spec, found.get());
    } else if (!inheritance.mayBeMade(spec.kind())) {
      problems.add(
          spec.adopted()
              ? "uses %s, which was not found in the cloud.\nCheck the credentials of the target management plane."
                  .formatted(spec.key())
              : ("would create %s: cluster %s has no such cloud resource that matches the spec.\nWait"
                      + " until upstream Cluster API has repaired the cluster.")
                  .formatted(spec.key(), upstreamObject.owner().cluster()));
    }
  }

  private void finish(DesiredParts desired) {
    desired.parts().stream()
        .filter(spec -> parts.containsKey(spec.key()))
        .forEach(spec -> add(spec, resources.get(spec.key())));
    if (!desired.complete()) {
      problems.add(
          "has cloud resources that are not ready.\nWait until upstream Cluster API has finished creating them.");
      return;
    }
    desired.parts().stream()
        .filter(spec -> !asked.contains(spec.key()))
        .forEach(spec -> problems.add("would create " + spec.key() + "."));
    parts.values().stream()
        .filter(part -> desired.part(part.key()).isEmpty() && !part.adopted())
        .forEach(part -> problems.add("would delete %s %s.".formatted(part.key(), part.id())));
    problems.addAll(inheritance.findOthers(upstreamObject, new Parts(parts)));
  }

  private void add(PartSpec spec, PartOutcome found) {
    Map<String, String> inputs = new TreeMap<>();
    spec.dependsOn().stream()
        .filter(parts::containsKey)
        .forEach(key -> inputs.put(key, parts.get(key).id()));
    asked.add(spec.key());
    resources.put(spec.key(), found);
    parts.put(spec.key(), PartState.inherited(spec, found, inputs, now));
  }

  static PartTry attempt(
      PartSpec spec, PartOwner owner, Account account, Map<String, PartState> parts) {
    Map<String, PartRequest.Input> inputs = new HashMap<>();
    inputKeys(spec)
        .filter(parts::containsKey)
        .forEach(key ->
            inputs.put(
                key, new PartRequest.Input(parts.get(key).id(), parts.get(key).attributes())));
    return new PartTry(
        new ClusterKey(owner.namespace(), owner.cluster()),
        new PartRequest(
            PartRequest.Verb.ENSURE,
            owner,
            account,
            spec.key(),
            spec.kind(),
            null,
            spec.parameters(),
            inputs,
            spec.adopted(),
            0,
            false),
        "",
        1);
  }

  private static Stream<String> inputKeys(PartSpec spec) {
    return Stream.concat(spec.dependsOn().stream(), spec.after().stream());
  }
}
