package io.clusterapi.provider.part;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import java.util.function.Function;

/**
 * An infrastructure cluster or machine that upstream has made, with its controller's rules.
 *
 * @param providerId of a machine; empty for a cluster
 * @param desired the parts that the controller wants when it knows these
 * @param refusal why the controller would refuse the object when it knows these parts
 */
public record UpstreamObject(
    HasMetadata object,
    PartOwner owner,
    Account account,
    String providerId,
    Function<Parts, DesiredParts> desired,
    Function<Parts, Optional<String>> refusal) {}
