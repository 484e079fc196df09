package io.clusterapi.cluster.history.store;

import io.quarkus.hibernate.reactive.panache.PanacheEntityBase;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Objects;
import org.hibernate.annotations.Immutable;

/** How much is kept under a cluster's name, for queries. Only {@link HistoryWriter} writes it. */
@Entity
@Immutable
@Table(name = "history_extent")
public class HistoryExtentEntity extends PanacheEntityBase {
  @Id public String namespace;
  @Id public String cluster;
  public Instant since;

  @Override
  public boolean equals(Object other) {
    return other instanceof HistoryExtentEntity extent
        && Objects.equals(namespace, extent.namespace)
        && Objects.equals(cluster, extent.cluster);
  }

  @Override
  public int hashCode() {
    return Objects.hash(namespace, cluster);
  }
}
