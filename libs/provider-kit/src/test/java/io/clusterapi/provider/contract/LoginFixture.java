package io.clusterapi.provider.contract;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.function.Consumer;

/**
 * One way in which a provider gets credentials that its cloud can refuse.
 *
 * @param place what a condition must name: {@code Secret NAMESPACE/NAME}, or a setting
 * @param declared new objects of a cluster that uses these credentials
 * @param write puts a password or key into that place
 * @param right what the simulated cloud takes
 * @param wrong what it refuses
 */
public record LoginFixture(
    String name,
    String place,
    List<HasMetadata> declared,
    Consumer<String> write,
    String right,
    String wrong) {}
