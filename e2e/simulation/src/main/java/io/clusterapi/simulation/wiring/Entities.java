package io.clusterapi.simulation.wiring;

import io.quarkus.hibernate.reactive.panache.common.runtime.AbstractJpaOperations;
import io.vertx.sqlclient.Pool;
import jakarta.persistence.Entity;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.hibernate.boot.MetadataSources;
import org.hibernate.engine.jdbc.spi.SqlExceptionHelper;
import org.hibernate.engine.jdbc.spi.SqlStatementLogger;
import org.hibernate.reactive.mutiny.Mutiny;
import org.hibernate.reactive.pool.ReactiveConnectionPool;
import org.hibernate.reactive.pool.impl.SqlClientPool;
import org.hibernate.reactive.provider.ReactiveServiceRegistryBuilder;
import org.hibernate.reactive.vertx.VertxInstance;

/**
 * Hibernate Reactive for Panache. Its start takes seconds, so all services share one session
 * factory, and each session takes the pool of the calling service.
 */
public final class Entities {
  private static Mutiny.SessionFactory factory;

  private Entities() {}

  public static Mutiny.SessionFactory sessionFactory() {
    return factory;
  }

  /** Starts Hibernate with the entities of these programs, unless it runs already. */
  public static void prepare(List<Program> programs) {
    if (factory != null) {
      return;
    }
    MetadataSources sources =
        new MetadataSources(
            new ReactiveServiceRegistryBuilder()
                .addService(ReactiveConnectionPool.class, new PoolOfTheCaller())
                .addService(VertxInstance.class, () -> Service.current().vertx())
                .applySetting("jakarta.persistence.database-product-name", "PostgreSQL")
                .applySetting("jakarta.persistence.database-major-version", "13")
                .applySetting("jakarta.persistence.validation.mode", "none")
                .applySetting("hibernate.boot.allow_jdbc_metadata_access", "false")
                .applySetting("hibernate.cache.use_second_level_cache", "false")
                .build());
    programs.stream()
        .flatMap(program -> program.classes().stream())
        .filter(type -> type.isAnnotationPresent(Entity.class))
        .distinct()
        .forEach(entity -> {
          sources.addAnnotatedClass(entity);
          AbstractJpaOperations.addEntityTypesToPersistenceUnit(
              Map.of(entity.getName(), "<default>"));
        });
    factory = sources.buildMetadata().buildSessionFactory().unwrap(Mutiny.SessionFactory.class);
  }

  private static final class PoolOfTheCaller extends SqlClientPool {
    private static final long serialVersionUID = 1L;

    @Override
    protected Pool getPool() {
      return Service.current().pool();
    }

    @Override
    protected SqlStatementLogger getSqlStatementLogger() {
      return new SqlStatementLogger();
    }

    @Override
    protected SqlExceptionHelper getSqlExceptionHelper() {
      return new SqlExceptionHelper(false);
    }

    @Override
    public CompletionStage<Void> getCloseFuture() {
      return CompletableFuture.completedFuture(null);
    }
  }
}
