package io.clusterapi.loop.leadership;

import io.clusterapi.loop.persistence.ReplicaCommits;
import io.smallrye.mutiny.Uni;

/** For tests of parts that ask who leads. Its term is that of tables in which nobody has led. */
public final class AlwaysLeading extends Leadership {
  public AlwaysLeading() {
    super(null, null, () -> {});
  }

  /** Has all clusters. */
  public static Ownership alone() {
    return new Ownership(new AlwaysLeading(), false);
  }

  /** The statements of replicas, which a leader that works alone leaves unused. */
  public static ReplicaCommits withoutReplicas() {
    return new ReplicaCommits(null, null, alone(), null);
  }

  @Override
  public Uni<Void> held() {
    return Uni.createFrom().voidItem();
  }
}
