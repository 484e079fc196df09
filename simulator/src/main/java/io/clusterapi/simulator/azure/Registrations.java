package io.clusterapi.simulator.azure;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.World;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The services of Azure a subscription is registered for; a new one is for none. */
final class Registrations {
  /** Of a service itself, not of its resources. */
  static final Pattern PATH =
      Pattern.compile("/subscriptions/([^/]+)/providers/([^/]+)(/register)?");

  private static final Pattern SERVICE =
      Pattern.compile(
          "/providers/(Microsoft\\.(?:Network|Compute|ContainerService))/",
          Pattern.CASE_INSENSITIVE);

  private static final String TYPE = "registration";

  private final World world;
  private final Duration delay;

  /**
   * @param delay how long a registration takes
   */
  Registrations(World world, Duration delay) {
    this.world = world;
    this.delay = delay;
  }

  /** Answers a call to {@link #PATH}. */
  ObjectNode answer(String method, Matcher path) {
    String subscription = path.group(1);
    String service = path.group(2);
    if (path.group(3) != null && method.equals("POST") && find(subscription, service).isEmpty()) {
      long end = world.clock().instant().plus(delay).toEpochMilli();
      world.write(transaction ->
          transaction.create(
              ArmCall.scope(subscription), TYPE, key(service), object(), object("end", end)));
    }
    return object(
        "id",
        "/subscriptions/" + subscription + "/providers/" + service,
        "namespace",
        service,
        "registrationState",
        state(subscription, service));
  }

  private String state(String subscription, String service) {
    if (!subscription.equals(AzureInventory.NEW_SUBSCRIPTION)) {
      return "Registered";
    }
    return find(subscription, service)
        .map(found ->
            found.hidden().path("end").asLong() <= world.clock().millis()
                ? "Registered"
                : "Registering")
        .orElse("NotRegistered");
  }

  private Optional<Resource> find(String subscription, String service) {
    return world.read(view -> view.find(ArmCall.scope(subscription), TYPE, key(service)));
  }

  private static String key(String service) {
    return service.toLowerCase(Locale.ROOT);
  }

  /** Refuses a call to a service the subscription is not registered for. */
  void check(String subscription, String path) {
    Matcher service = SERVICE.matcher(path);
    if (service.find() && !state(subscription, service.group(1)).equals("Registered")) {
      throw ArmError.unregistered(service.group(1));
    }
  }
}
