package io.clusterapi.loop.persistence;

import io.clusterapi.loop.plan.OperationIntent;
import io.quarkus.hibernate.reactive.panache.PanacheEntityBase;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.Immutable;

/** An operation that has begun and not ended. Only {@link Commits} writes it. */
@Entity
@Immutable
@Table(name = "operation")
public class OperationEntity extends PanacheEntityBase {
  @Id public String id;

  @Column(name = "owner_uid")
  public String ownerUid;

  public String namespace;
  public String cluster;
  public String type;
  public String token;
  public String request;

  OperationIntent toIntent() {
    return new OperationIntent(id, ownerUid, type, token, request);
  }
}
