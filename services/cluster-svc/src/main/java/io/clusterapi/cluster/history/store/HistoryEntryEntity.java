package io.clusterapi.cluster.history.store;

import io.quarkus.hibernate.reactive.panache.PanacheEntityBase;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.hibernate.annotations.Immutable;

/** One entry of the history, for queries. Only {@link HistoryWriter} writes it. */
@Entity
@Immutable
@Table(name = "history_entry")
public class HistoryEntryEntity extends PanacheEntityBase {
  @Id public long id;
  public String namespace;
  public String cluster;
  public String uid;
  public String kind;
  public Instant at;
  public Instant born;
  public boolean gone;
  public int level;
  public int bytes;

  @Column(name = "entry", columnDefinition = "text")
  public String shown;

  @Column(name = "object", columnDefinition = "text")
  public String state;
}
