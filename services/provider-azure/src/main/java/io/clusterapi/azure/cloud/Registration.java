package io.clusterapi.azure.cloud;

import io.clusterapi.azure.planning.CredentialSecret;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.Set;

/**
 * Registers a subscription for an Azure service that it has never used, as Microsoft's own clients
 * do. That takes a minute or two, during which the operation that needs the service is retried.
 */
final class Registration {
  private static final Set<String> MISSING =
      Set.of(
          "missingsubscriptionregistration",
          "missingregistrationforresourceprovider",
          "subscriptionnotregistered",
          "subscription not registered");

  /** Sends the registration for a service such as Microsoft.Network. */
  interface Client {
    Uni<ArmAnswer> register(String service);
  }

  private Registration() {}

  /** Whether Azure refused because the subscription is not registered for the service. */
  static boolean missing(String code) {
    return MISSING.contains(code.toLowerCase(java.util.Locale.ROOT));
  }

  static boolean missing(Throwable failure) {
    return failure.getCause() instanceof ArmFailure refusal && missing(refusal.code());
  }

  /** Begins the registration. Always fails, with a message that says what to wait for or to do. */
  static <R> Uni<R> begin(Account account, Throwable failure, Client client) {
    String service = ((ArmFailure) failure.getCause()).target();
    String subscription = ArmCalls.subscription(account);
    return client
        .register(service)
        .onFailure(refused -> CloudException.is(refused, Category.UNAUTHORIZED))
        .transform(_ ->
            AzureFailures.exception(
                Category.UNAUTHORIZED,
                "MissingSubscriptionRegistration",
                ("Subscription %s is not registered for %s, and %s lacks permission to"
                        + " register it: run az provider register --namespace %s"
                        + " --subscription %s")
                    .formatted(
                        subscription,
                        service,
                        CredentialSecret.describe(account),
                        service,
                        subscription)))
        .flatMap(_ ->
            Uni.createFrom()
                .failure(
                    AzureFailures.exception(
                        Category.NOT_YET,
                        "",
                        ("Azure is registering subscription %s for %s, which takes a minute or"
                                + " two")
                            .formatted(subscription, service))));
  }
}
