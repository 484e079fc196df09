package io.clusterapi.workload.api;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Vert.x instances that ask the given DNS servers instead of the system's. There is one instance
 * for each list of servers, and it lives as long as the process. Workload clusters may have their
 * own DNS, as on MAAS, which does not know the other peers of a service.
 */
public final class NameServers {
  /**
   * Vert.x reads this property when an instance is created. Quarkus sets it for its own instance.
   */
  private static final String DISABLED = "vertx.disableDnsResolver";

  private static final Map<List<String>, Vertx> BY_SERVERS = new ConcurrentHashMap<>();

  private NameServers() {}

  /**
   * @param servers {@code address} or {@code address:port}, asked in this order
   */
  public static Vertx vertx(List<String> servers) {
    return BY_SERVERS.computeIfAbsent(List.copyOf(servers), NameServers::create);
  }

  private static Vertx create(List<String> servers) {
    synchronized (NameServers.class) {
      String before = System.clearProperty(DISABLED);
      try {
        return Vertx.vertx(
            new VertxOptions()
                .setUseDaemonThread(true)
                .setEventLoopPoolSize(2)
                .setWorkerPoolSize(2)
                .setInternalBlockingPoolSize(2)
                .setFileSystemOptions(
                    new FileSystemOptions()
                        .setFileCachingEnabled(false)
                        .setClassPathResolvingEnabled(false))
                .setAddressResolverOptions(
                    new AddressResolverOptions()
                        .setServers(servers)
                        // A cluster's name has no address until its first machine runs. The answer
                        // to an early question must not be cached for long.
                        .setCacheNegativeTimeToLive(0)
                        .setCacheMaxTimeToLive(30)
                        .setSearchDomains(List.of())));
      } finally {
        if (before != null) {
          System.setProperty(DISABLED, before);
        }
      }
    }
  }
}
