package io.clusterapi.loop.leadership;

import io.smallrye.mutiny.Uni;

/** For tests of parts that ask who leads. Its term is that of tables in which nobody has led. */
public final class AlwaysLeading extends Leadership {
  public AlwaysLeading() {
    super(null, null, () -> {});
  }

  @Override
  public Uni<Void> held() {
    return Uni.createFrom().voidItem();
  }
}
