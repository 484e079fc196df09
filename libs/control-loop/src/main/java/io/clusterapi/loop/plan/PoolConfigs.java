package io.clusterapi.loop.plan;

import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.model.bootstrap.PoolBootstrap;
import java.util.List;
import java.util.stream.Stream;

/** The bootstrap configurations that a pool uses. A held pool may use two. */
public final class PoolConfigs {
  private PoolConfigs() {}

  /** The names of the declared configuration and the {@link PoolBootstrap#FORMER former} one. */
  public static List<String> namesOfKind(String kind, PoolInstancesDesired pool) {
    String prefix = kind + "/";
    return Stream.concat(
            Stream.ofNullable(pool.getBootstrapRef())
                .filter(declared -> declared.getKind().equals(kind))
                .map(declared -> declared.getName()),
            Stream.ofNullable(pool.getMeta().getAnnotations().get(PoolBootstrap.FORMER))
                .filter(former -> former.startsWith(prefix))
                .map(former -> former.substring(prefix.length())))
        .toList();
  }
}
