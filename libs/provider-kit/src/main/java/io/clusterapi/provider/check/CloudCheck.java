package io.clusterapi.provider.check;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.provider.check.planning.CheckRules;
import io.clusterapi.provider.check.planning.Inquiry;
import io.clusterapi.provider.secret.SecretValues;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A provider's part of a check. Each provider produces this bean.
 *
 * @param reader opens a reader with the identities and Secrets of one check. It must share no
 *     session, token or cached answer with the drivers: a proposed identity may have the name of a
 *     stored one.
 * @param inquiries gives the inquiry that replaces the rules for a cluster, if there is any
 */
public record CloudCheck(
    CheckRules rules,
    BiFunction<ClusterSnapshot, SecretValues, CloudReader> reader,
    BiFunction<CheckRequest, ClusterSnapshot, Optional<Inquiry>> inquiries) {
  public CloudCheck(
      CheckRules rules, BiFunction<ClusterSnapshot, SecretValues, CloudReader> reader) {
    this(rules, reader, (_, _) -> Optional.empty());
  }
}
