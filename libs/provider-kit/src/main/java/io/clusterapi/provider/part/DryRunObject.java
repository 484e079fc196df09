package io.clusterapi.provider.part;

import io.clusterapi.model.check.Diagnosis;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import java.util.function.Function;

/**
 * An infrastructure object that need not be stored, with its controller's rules.
 *
 * @param desired the parts that the controller wants when it knows these
 * @param refusal why the controller would refuse the object when it knows these parts
 */
public record DryRunObject(
    HasMetadata object,
    PartOwner owner,
    Account account,
    Function<Parts, DesiredParts> desired,
    Function<Parts, Optional<Diagnosis>> refusal) {}
