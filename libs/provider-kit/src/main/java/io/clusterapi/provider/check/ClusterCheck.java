package io.clusterapi.provider.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.ProviderPolicy;
import io.clusterapi.model.check.CheckReport;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.MachineGroup;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.provider.check.planning.CheckRules;
import io.clusterapi.provider.check.planning.Complaints;
import io.clusterapi.provider.check.planning.Inquiry;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.ProposedSnapshot;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.check.planning.Sites;
import io.clusterapi.provider.check.planning.Sketch;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.secret.SecretSource;
import io.clusterapi.provider.secret.SecretValues;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One check of one cluster. It blocks, stores nothing, and only reads the cloud. */
public final class ClusterCheck {
  private static final String CORRECT = "Correct the object";

  private final CloudCheck cloud;
  private final CheckRules rules;
  private final CheckRequest request;
  private final ProposedSnapshot snapshot;
  private final Sites sites;
  private final Optional<ProviderDescriptor> provider;
  private final List<Finding> findings = new ArrayList<>();

  /**
   * @param stored the provider's snapshot of the cluster, which need not exist
   */
  public ClusterCheck(
      ServiceDefinition service, CloudCheck cloud, CheckRequest request, ClusterSnapshot stored) {
    this.cloud = cloud;
    this.rules = cloud.rules();
    this.request = request;
    this.snapshot = new ProposedSnapshot(request, stored);
    this.sites = new Sites(service.controllers(), snapshot);
    this.provider = ProviderCatalog.of(service.owner());
  }

  public CheckReport run(SecretSource storedSecrets) {
    Question whole = new Question(Subjects.CLOUD, FieldRef.of(request.cluster(), ""), "");
    try {
      if (!checkCluster(storedSecrets)) {
        findings.add(
            whole.unknown(
                "The other checks were skipped",
                "Resolve the findings above, and run the check again"));
      }
    } catch (RuntimeException e) {
      findings.add(Answers.broken(whole, e));
    }
    return CheckReport.of(findings);
  }

  /** Returns whether it has come to its end. */
  private boolean checkCluster(SecretSource storedSecrets) {
    Optional<Site> found = sites.ofCluster(request.cluster());
    if (found.isEmpty()) {
      findings.add(
          missing(
              FieldRef.of(request.cluster(), "spec.infrastructureRef"),
              request.cluster().at("/spec/infrastructureRef/kind").asText(),
              request.cluster().at("/spec/infrastructureRef/name").asText()));
      return false;
    }
    Site cluster = found.get();
    Parts stored = snapshot.memory(cluster.object(), Parts.class).orElse(Parts.NONE);
    // Before any call: the identity may be closed to this namespace.
    if (isRefused(cluster, stored)) {
      return false;
    }
    SecretValues secrets =
        SecretValues.credentials((namespace, name) -> secret(namespace, name, storedSecrets));
    try (CloudReader reader = cloud.reader().apply(snapshot, secrets);
        Answers answers = new Answers(reader, CheckRequest.TIME_LIMIT, rightsRemedy())) {
      Optional<Inquiry> inquiry = cloud.inquiries().apply(request, snapshot);
      if (inquiry.isPresent()) {
        return follow(inquiry.get(), cluster, answers);
      }
      findings.addAll(answers.ask(rules.credentials(cluster), cluster).get());
      if (CheckReport.of(findings).result() != Finding.Result.PASSED) {
        return false;
      }
      if (request.search()) {
        search(reader, answers, cluster);
        return true;
      }
      List<Supplier<List<Finding>>> rights =
          askAll(rules.rights(cluster, stored, this::neededRights, snapshot), cluster, answers);
      Optional<Sketch> sketch =
          Marks.managedElsewhere(cluster.object())
              ? Optional.of(new Sketch(cluster, List.of(), Parts.NONE, Set.of()))
              : new Rehearsal(rules, reader.drivers(), answers, cluster, findings)
                  .walk(stored)
                  .filter(walked -> !isRefused(cluster, walked.parts()));
      sketch.ifPresent(walked -> checkMachines(walked, reader, answers));
      rights.forEach(answer -> findings.addAll(answer.get()));
      return sketch.isPresent();
    }
  }

  private void search(CloudReader reader, Answers answers, Site cluster) {
    List<Supplier<List<Finding>>> started =
        reader.searches(cluster.account(), snapshot.cluster()).stream()
            .map(search -> search.start(answers, cluster))
            .toList();
    started.forEach(answer -> findings.addAll(answer.get()));
  }

  private boolean follow(Inquiry inquiry, Site cluster, Answers answers) {
    Map<Account, Account> accounts = new HashMap<>();
    for (Probe<Account> login : inquiry.logins()) {
      findings.addAll(
          answers.ask(login.peek(found -> accounts.put(login.account(), found)), cluster).get());
    }
    if (CheckReport.of(findings).result() != Finding.Result.PASSED) {
      return false;
    }
    List<Probe<?>> probes = inquiry.probes(accounts, this::neededRights, findings::add);
    askAll(probes, cluster, answers).forEach(answer -> findings.addAll(answer.get()));
    return !probes.isEmpty();
  }

  private void checkMachines(Sketch cluster, CloudReader reader, Answers answers) {
    List<Sketch> machines = new ArrayList<>();
    List<String> domains = rules.controlPlaneDomains(cluster, snapshot);
    for (MachineGroup group : request.groups()) {
      checkDomains(group, cluster);
      List<Site> ofGroup = sites.ofGroup(group, domains, cluster.parts());
      if (ofGroup.isEmpty()) {
        findings.add(
            missing(
                group.infrastructureField(),
                group.infrastructureKind(),
                group.infrastructureName()));
      }
      for (Site site : ofGroup) {
        if (!isRefused(site, Parts.NONE)) {
          new Rehearsal(rules, reader.drivers(), answers, site, findings)
              .walk(Parts.NONE)
              .ifPresent(machines::add);
        }
      }
    }
    List<Supplier<List<Finding>>> asked = new ArrayList<>();
    List<Probe<?>> probes = new ArrayList<>(rules.probes(cluster, machines, this::neededRights));
    provider
        .map(known -> known.addonRights(request.objects()))
        .filter(needed -> !needed.isEmpty())
        .ifPresent(needed -> probes.addAll(rules.addonRights(machines, needed, request.objects())));
    for (Probe<?> probe : probes) {
      asked.add(answers.ask(probe, siteOf(probe, machines).orElse(cluster.site())));
    }
    asked.forEach(answer -> findings.addAll(answer.get()));
  }

  /** The machine or pool whose object a probe concerns. */
  private static Optional<Site> siteOf(Probe<?> probe, List<Sketch> machines) {
    FieldRef field = probe.question().field();
    return machines.stream()
        .map(Sketch::site)
        .filter(site -> site.field("").equals(new FieldRef(field.kind(), field.name(), "")))
        .findFirst();
  }

  private static List<Supplier<List<Finding>>> askAll(
      List<Probe<?>> probes, Site site, Answers answers) {
    return probes.stream().map(probe -> answers.ask(probe, site)).toList();
  }

  private void checkDomains(MachineGroup group, Sketch cluster) {
    Optional<List<String>> allowed = rules.allowedDomains(cluster);
    for (String domain : group.failureDomains()) {
      if (allowed.isPresent() && !allowed.get().contains(domain)) {
        findings.add(
            group
                .failureDomainField()
                .failed(
                    Subjects.ZONE,
                    "Expected one of the cluster's failure domains %s, found %s"
                        .formatted(allowed.get(), domain),
                    "Specify one of the cluster's failure domains, or omit the failure domain"));
      }
    }
  }

  private boolean isRefused(Site site, Parts parts) {
    Optional<Diagnosis> refusal = site.dryRun().refusal().apply(parts);
    refusal.ifPresent(diagnosis -> {
      boolean ofIdentity =
          site.group().isEmpty() && diagnosis.field().startsWith("spec.identityRef");
      Question question =
          ofIdentity
              ? site.question(Subjects.CREDENTIALS, "spec.identityRef", CORRECT)
              : site.question(Subjects.MANIFEST, "", CORRECT);
      findings.add(Complaints.failed(question, site, diagnosis));
    });
    return refusal.isPresent();
  }

  private static Finding missing(FieldRef reference, String kind, String name) {
    return reference.failed(
        Subjects.MANIFEST,
        ("The referenced %s %s does not exist, or is not an object of the cluster's"
                + " infrastructure provider")
            .formatted(kind, name),
        "Add the object, or correct the reference");
  }

  private Uni<Optional<Secret>> secret(String namespace, String name, SecretSource stored) {
    Optional<ObjectNode> proposed =
        snapshot
            .proposed("Secret", namespace)
            .filter(secret -> secret.at("/metadata/name").asText().equals(name))
            .findFirst();
    return proposed.isPresent()
        ? Uni.createFrom().item(proposed.map(tree -> Mapper.fromTree(tree, Secret.class)))
        : stored.secret(namespace, name);
  }

  private List<ProviderPolicy.Right> neededRights(Predicate<String> wanted) {
    return provider
        .flatMap(ProviderDescriptor::policy)
        .map(policy ->
            policy.rights(
                policy.featuresOf(request.objects()).stream()
                    .filter(wanted.and(feature -> !feature.equals(CheckRules.FEATURE)))
                    .toList()))
        .orElse(List.of());
  }

  private String rightsRemedy() {
    return provider
        .flatMap(ProviderDescriptor::policy)
        .map(policy ->
            "Add the permissions listed by: clusterctl generate policy -f FILE"
                + (policy.features().contains(CheckRules.FEATURE)
                    ? " --features " + CheckRules.FEATURE
                    : ""))
        .orElse("Give the credentials permission to read this resource");
  }
}
