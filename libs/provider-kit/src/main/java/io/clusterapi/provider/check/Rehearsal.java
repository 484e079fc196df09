package io.clusterapi.provider.check;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.check.Finding;
import io.clusterapi.provider.check.planning.CheckRules;
import io.clusterapi.provider.check.planning.Lookup;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.check.planning.Sketch;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Walks the parts that a controller wants for one object. It looks up those that must exist, and
 * assumes that the provider would make the others. It blocks and changes nothing.
 */
final class Rehearsal {
  private static final int MAX_ROUNDS = 30;

  private final CheckRules rules;
  private final List<PartDriver> drivers;
  private final Answers answers;
  private final Site site;
  private final List<Finding> findings;
  private final Map<String, PartState> parts = new TreeMap<>();

  /** Of all rounds: a machine no longer wants its image once its instance exists. */
  private final Map<String, PartSpec> seen = new TreeMap<>();

  /**
   * @param findings gets the results of the lookups
   */
  Rehearsal(
      CheckRules rules,
      List<PartDriver> drivers,
      Answers answers,
      Site site,
      List<Finding> findings) {
    this.rules = rules;
    this.drivers = drivers;
    this.answers = answers;
    this.site = site;
    this.findings = findings;
  }

  /** Empty if an essential part was not found. */
  Optional<Sketch> walk(Parts stored) {
    stored.parts().values().stream()
        .filter(PartState::ready)
        .forEach(part -> parts.put(part.key(), part));
    Set<String> existing =
        stored.parts().values().stream()
            .filter(PartState::exists)
            .map(PartState::key)
            .collect(Collectors.toSet());
    List<PartSpec> wanted = List.of();
    for (int round = 0; round < MAX_ROUNDS; round++) {
      // As in a stored object, a part that waits for another is known with its parameters.
      Map<String, PartState> known = new TreeMap<>(parts);
      wanted.forEach(spec -> known.putIfAbsent(spec.key(), PartState.absent(spec)));
      wanted = site.dryRun().desired().apply(stored.with(known)).parts();
      wanted.forEach(spec -> seen.put(spec.key(), spec));
      List<PartSpec> next = wanted.stream().filter(this::isDue).toList();
      if (next.isEmpty()) {
        return Optional.of(
            new Sketch(site, List.copyOf(seen.values()), stored.with(parts), existing));
      }
      for (PartSpec spec : next) {
        if (!resolve(spec)) {
          return Optional.empty();
        }
      }
    }
    throw new IllegalStateException(
        "the cloud resources of " + site.object().getKind() + " do not converge");
  }

  private boolean isDue(PartSpec spec) {
    PartState known = parts.get(spec.key());
    boolean isNew =
        known == null || (spec.adopted() && !known.parameters().equals(spec.parameters()));
    return isNew && inputKeys(spec).allMatch(parts::containsKey);
  }

  /** Returns whether the walk can go on. */
  private boolean resolve(PartSpec spec) {
    boolean canExist =
        spec.adopted()
            && inputKeys(spec).noneMatch(key -> parts.get(key).id().startsWith(Sketch.ASSUMED));
    Optional<Lookup> lookup = canExist ? rules.lookup(spec, site) : Optional.empty();
    parts.remove(spec.key());
    lookup.ifPresent(wanted -> findings.addAll(lookUp(spec, wanted)));
    if (!parts.containsKey(spec.key())) {
      if (lookup.filter(Lookup::essential).isPresent()) {
        return false;
      }
      add(spec, rules.assume(spec));
    }
    return true;
  }

  private List<Finding> lookUp(PartSpec spec, Lookup lookup) {
    PartTry attempt = attempt(spec);
    return answers
        .ask(
            List.of(site.account(), site.object().getKind(), spec.kind(), spec.parameters()),
            () -> find(attempt),
            lookup.question(),
            site,
            true,
            found -> List.of(judge(spec, lookup, found)))
        .get();
  }

  private Uni<Optional<PartOutcome>> find(PartTry attempt) {
    PartDriver driver =
        drivers.stream()
            .filter(one -> one.kind().equals(attempt.request().kind()))
            .findFirst()
            .orElseThrow();
    return driver
        .find(attempt)
        .flatMap(id ->
            id.isEmpty()
                ? Uni.createFrom().item(Optional.<PartOutcome>empty())
                : driver.configure(attempt, id.get()).map(Optional::of));
  }

  private Finding judge(PartSpec spec, Lookup lookup, Optional<PartOutcome> found) {
    if (found.isEmpty()) {
      return lookup.question().failed("Expected %s, found none".formatted(lookup.thing()));
    }
    if (!found.get().complete()) {
      return lookup.question().failed(rules.problem(found.get()));
    }
    add(spec, found.get());
    return lookup.question().passed("Found " + lookup.thing());
  }

  private void add(PartSpec spec, PartOutcome outcome) {
    Map<String, String> inputs = new TreeMap<>();
    spec.dependsOn().forEach(key -> inputs.put(key, parts.get(key).id()));
    parts.put(spec.key(), PartState.inherited(spec, outcome, inputs, 0));
  }

  private PartTry attempt(PartSpec spec) {
    Map<String, PartRequest.Input> inputs = new HashMap<>();
    inputKeys(spec)
        .map(parts::get)
        .forEach(
            part -> inputs.put(part.key(), new PartRequest.Input(part.id(), part.attributes())));
    PartOwner owner = site.dryRun().owner();
    return new PartTry(
        new ClusterKey(owner.namespace(), owner.cluster()),
        new PartRequest(
            PartRequest.Verb.ENSURE,
            owner,
            site.account(),
            spec.key(),
            spec.kind(),
            null,
            spec.parameters(),
            inputs,
            true,
            0,
            false),
        "",
        1);
  }

  private static Stream<String> inputKeys(PartSpec spec) {
    return Stream.concat(spec.dependsOn().stream(), spec.after().stream());
  }
}
