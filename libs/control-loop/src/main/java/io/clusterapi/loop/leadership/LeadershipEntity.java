package io.clusterapi.loop.leadership;

import io.quarkus.hibernate.reactive.panache.PanacheEntityBase;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.Immutable;

/** The one row that says which process leads. */
@Entity
@Immutable
@Table(name = "leadership")
public class LeadershipEntity extends PanacheEntityBase {
  @Id public Boolean single;
  public long term;
  public String url;
}
