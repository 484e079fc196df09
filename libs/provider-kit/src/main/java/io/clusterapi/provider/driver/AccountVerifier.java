package io.clusterapi.provider.driver;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.AccountEvidence;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.Sighting.Presence;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a cloud account is the one that has a cluster's resources. It only reads. */
public final class AccountVerifier {
  /** With the code from the condition, a cluster continues in an account without its resources. */
  public static final String ACCEPT = "capi.clusterapi.io/accept-cloud-account";

  private static final Set<Presence> EXISTING =
      Set.of(Presence.READY, Presence.PENDING, Presence.BROKEN);

  private final AccountProbe probe;
  private final Map<String, PartDriver> drivers = new HashMap<>();
  private final List<Class<? extends HasMetadata>> ownerTypes;

  /**
   * @param ownerTypes the kinds whose objects have parts in the cloud
   */
  public AccountVerifier(
      AccountProbe probe, List<PartDriver> drivers, List<Class<? extends HasMetadata>> ownerTypes) {
    this.probe = probe;
    drivers.forEach(driver -> this.drivers.put(driver.kind(), driver));
    this.ownerTypes = ownerTypes;
  }

  AccountProbe probe() {
    return probe;
  }

  /** The mismatch with a recorded account, for a cluster that is being restored. Blocks. */
  public Optional<String> findMismatch(ClusterSnapshot snapshot, Account account) {
    AccountEvidence evidence = evidence(owners(snapshot), account, "");
    if (!probe.covers(account) || evidence.recorded().isEmpty()) {
      return Optional.empty();
    }
    // Without a login, the comparison's own calls fail and say why.
    AccountIdentity found =
        Inheritance.await(probe.identify(account).onFailure().recoverWithNull());
    return found == null
            || needsNoProof(snapshot, evidence, found)
            || Inheritance.await(search(evidence, account))
        ? Optional.empty()
        : Optional.of(describe(evidence, found));
  }

  Map<PartOwner, Parts> owners(ClusterSnapshot snapshot) {
    Map<PartOwner, Parts> owners = new LinkedHashMap<>();
    objects(snapshot)
        .forEach(object ->
            snapshot
                .memory(object, Parts.class)
                .ifPresent(parts -> owners.put(PartOwner.of(object, snapshot.cluster()), parts)));
    return owners;
  }

  private Stream<HasMetadata> objects(ClusterSnapshot snapshot) {
    return ownerTypes.stream().flatMap(type -> snapshot.all(type).stream());
  }

  /**
   * @param ownerUid of the object that asks. Its operation may have an account that was replaced
   */
  AccountEvidence evidence(Map<PartOwner, Parts> owners, Account account, String ownerUid) {
    Account planned =
        owners.entrySet().stream()
            .filter(owner -> owner.getKey().uid().equals(ownerUid))
            .map(Map.Entry::getValue)
            .filter(parts -> parts.identity() != null)
            .map(parts ->
                new Account(
                    Objects.requireNonNullElse(parts.accountRecord().scope(), account.scope()),
                    parts.identity()))
            .findFirst()
            .orElse(account);
    Map<PartOwner, Parts> peers = new LinkedHashMap<>(owners);
    peers.values().removeIf(parts -> !parts.mayUse(planned) && !parts.mayUse(account));
    return new AccountEvidence(peers, probe.witnessKinds());
  }

  boolean needsNoProof(ClusterSnapshot snapshot, AccountEvidence evidence, AccountIdentity found) {
    String code = found.code();
    return evidence.recorded().contains(found.name())
        || !evidence.hasResources()
        || objects(snapshot)
            .map(object -> object.getMetadata().getAnnotations())
            .anyMatch(all -> all != null && code.equals(all.get(ACCEPT)));
  }

  /** Whether the account shows one of the resources. It usually takes one call. */
  Uni<Boolean> search(AccountEvidence evidence, Account account) {
    Uni<Boolean> shown = Uni.createFrom().item(false);
    for (List<PartWatchRequest> ofKind : evidence.witnesses(account)) {
      PartDriver driver = drivers.get(ofKind.getFirst().kind());
      for (int from = 0; from < ofKind.size(); from += driver.batch()) {
        List<PartWatchRequest> batch =
            ofKind.subList(from, Math.min(ofKind.size(), from + driver.batch()));
        shown =
            shown.flatMap(
                found -> found ? Uni.createFrom().item(true) : showsAny(driver, account, batch));
      }
    }
    return shown;
  }

  private static Uni<Boolean> showsAny(
      PartDriver driver, Account account, List<PartWatchRequest> batch) {
    return driver
        .observe(account, batch)
        .map(sightings -> {
          if (sightings.isEmpty()) {
            throw new CloudException(
                new CloudFailure(
                    Category.NOT_YET,
                    "",
                    "Could not determine whether this cloud account contains the cluster's"
                        + " resources. The provider will retry",
                    Optional.empty()),
                null);
          }
          return sightings.stream().anyMatch(one -> EXISTING.contains(one.presence()));
        })
        .onFailure(failure ->
            Stream.of(Category.NOT_FOUND, Category.ENDED, Category.UNAUTHORIZED, Category.INVALID)
                .anyMatch(category -> CloudException.is(failure, category)))
        .recoverWithItem(false);
  }

  private static String describe(AccountEvidence evidence, AccountIdentity found) {
    return ("The credentials of %s may be for the wrong account: they give access to %s, where the"
            + " provider finds none of the cluster's resources%s")
        .formatted(
            found.origin().words(),
            found.name(),
            evidence.recorded().stream()
                .findFirst()
                .map(name -> ". They were last seen in " + name)
                .orElse(""));
  }

  static String advise(AccountEvidence evidence, AccountIdentity found) {
    return ("%s. Nothing is created or deleted until you correct the credentials or the endpoint."
            + " If the resources are permanently lost, and only then, accept this account by"
            + " annotating the infrastructure cluster with %s=%s")
        .formatted(describe(evidence, found), ACCEPT, found.code());
  }
}
