package io.clusterapi.vsphere.cloud.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.provider.driver.AccountIdentity;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.Repetition;
import io.clusterapi.provider.limit.CallClass;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.secret.KeptCredentials;
import io.clusterapi.vsphere.planning.VCenterAccount;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes every call to a vCenter: limits its rate first and classifies its failure. */
public final class VSphereCalls implements AutoCloseable {
  public static final CallClass READ = new CallClass("read", 50, 200);
  public static final CallClass WRITE = new CallClass("write", 10, 50);

  /** vCenter runs some 8 clones per host at once and queues the rest. */
  public static final CallClass CLONE = new CallClass("clone", 4, 16);

  private static final int CALLS_IN_FLIGHT = 16;

  private final LimitedCalls limited;
  private final VCenters vcenters;
  private final Credentials credentials;

  public VSphereCalls(
      Vertx vertx,
      HttpClients outbound,
      VSphereSettings settings,
      Credentials credentials,
      KeptCredentials kept,
      RateLimiter limiter,
      ScheduledExecutorService scheduler) {
    this.credentials = credentials;
    this.limited = new LimitedCalls(limiter, CALLS_IN_FLIGHT, VSphereFailures::of);
    this.vcenters =
        new VCenters(
            account ->
                new VCenter(
                    vertx, outbound, VCenterAccount.of(account), settings, credentials, kept),
            scheduler,
            System::nanoTime);
  }

  private VCenter vcenter(Account account) {
    return vcenters.of(account);
  }

  /** Calls a method of an object. */
  public Uni<XmlNode> call(
      Account account,
      CallClass callClass,
      String method,
      ManagedObject self,
      Xml arguments,
      String what) {
    Supplier<Uni<XmlNode>> call = () -> vcenter(account).call(method, self, arguments);
    String action = method + " " + what;
    return callClass.equals(READ)
        ? read(account, action, call)
        : limited.call(account, callClass, action, call);
  }

  /** Calls a method of the storage policy service. */
  public Uni<XmlNode> policyCall(
      Account account, String method, ManagedObject self, Xml arguments) {
    return read(account, method, () -> vcenter(account).policyCall(method, self, arguments));
  }

  private <R> Uni<R> read(Account account, String action, Supplier<Uni<R>> call) {
    return limited.call(account, READ, Repetition.READS, action, call);
  }

  /** Begins a task and waits for its end. Fails with the task's error. */
  public Uni<Void> task(
      Account account,
      CallClass callClass,
      String method,
      ManagedObject self,
      Xml arguments,
      String what) {
    return call(account, callClass, method, self, arguments, what)
        .map(answer -> answer.child("returnval").orElseThrow().reference())
        .flatMap(task ->
            limited
                .withoutSlots()
                .call(
                    account, READ, method + " " + what, () -> vcenters.tasks(account).ended(task)));
  }

  /** The description of vCenter's API. Fails when vCenter is unreachable or refuses the login. */
  public Uni<XmlNode> about(Account account) {
    return read(
        account,
        "RetrieveServiceContent",
        () ->
            vcenter(account)
                .about()
                .call(_ ->
                    vcenter(account)
                        .call(
                            "FindByInventoryPath",
                            ManagedObject.SEARCH,
                            new Xml().text("inventoryPath", "/"))));
  }

  Uni<AccountIdentity> identify(Account account) {
    return vcenter(account).identify();
  }

  /** The newest API version that vCenter supports. */
  public Uni<ApiVersion> version(Account account) {
    return read(account, "RetrieveServiceContent", () -> vcenter(account).about())
        .map(about -> new ApiVersion(about.at("apiVersion")));
  }

  /** Those of the privileges that the user lacks on the object. */
  public Uni<List<String>> lacking(Account account, ManagedObject object, List<String> privileges) {
    return read(
            account,
            "HasPrivilegeOnEntity " + object,
            () -> vcenter(account).hasPrivileges(object, privileges))
        .map(answer -> answer.all("returnval"))
        .map(held ->
            IntStream.range(0, privileges.size())
                .filter(i -> !held.get(i).text().equals("true"))
                .mapToObj(privileges::get)
                .toList());
  }

  /** The name with which the account logs in. */
  public Uni<String> user(Account account) {
    return credentials.of(VCenterAccount.of(account)).map(Credentials.Login::username);
  }

  /** The object at an inventory path. */
  public Uni<Optional<ManagedObject>> byPath(Account account, String path) {
    return call(
            account,
            READ,
            "FindByInventoryPath",
            ManagedObject.SEARCH,
            new Xml().text("inventoryPath", path),
            path)
        .map(answer -> answer.child("returnval").map(XmlNode::reference));
  }

  /** The virtual machine with this instanceUuid. */
  public Uni<Optional<ManagedObject>> byInstanceUuid(Account account, String uuid) {
    return call(
            account,
            READ,
            "FindByUuid",
            ManagedObject.SEARCH,
            new Xml().text("uuid", uuid).text("vmSearch", true).text("instanceUuid", true),
            uuid)
        .map(answer -> answer.child("returnval").map(XmlNode::reference));
  }

  /** Reads properties of objects of one type in one call; unset ones are left out. */
  public Uni<List<Properties>> properties(
      Account account, List<ManagedObject> objects, List<String> paths) {
    if (objects.isEmpty()) {
      return Uni.createFrom().item(List.of());
    }
    return read(
        account,
        "RetrievePropertiesEx of " + objects.size() + " " + objects.getFirst().type(),
        () -> Properties.read(vcenter(account), objects, paths));
  }

  /** Name and parent of the folder and of everything below it, at any depth. */
  public Uni<List<Properties>> below(Account account, ManagedObject folder) {
    return read(
        account,
        "RetrievePropertiesEx below " + folder,
        () -> Properties.below(vcenter(account), folder));
  }

  /** Attaches a tag, unless it is attached already. */
  public Uni<Void> attachTag(Account account, String tag, ManagedObject object) {
    return limited
        .call(
            account,
            WRITE,
            "attach tag " + tag + " to " + object.id(),
            () ->
                vcenter(account)
                    .rest(
                        "tagging/tag-association/id:" + tag + "?~action=attach",
                        "{\"object_id\":" + identifier(object) + "}"))
        .replaceWithVoid();
  }

  /** The tags of objects, by object; an object without tags is left out. */
  public Uni<JsonNode> attachedTags(Account account, Collection<ManagedObject> objects) {
    String ids =
        objects.stream().map(VSphereCalls::identifier).collect(Collectors.joining(",", "[", "]"));
    return rest(
        account,
        "list tags of " + objects.size() + " objects",
        "tagging/tag-association?~action=list-attached-tags-on-objects",
        "{\"object_ids\":" + ids + "}");
  }

  /** A tag or a category, by its URN. */
  public Uni<JsonNode> described(Account account, String type, String id) {
    return rest(account, "read " + type + " " + id, "tagging/" + type + "/id:" + id, "");
  }

  private Uni<JsonNode> rest(Account account, String action, String path, String json) {
    return read(account, action, () -> vcenter(account).rest(path, json))
        .map(answer -> answer.path("value"));
  }

  private static String identifier(ManagedObject object) {
    return "{\"id\":\"%s\",\"type\":\"%s\"}".formatted(object.id(), object.type());
  }

  /** Logs out everywhere. */
  @Override
  public void close() {
    vcenters.close();
  }
}
