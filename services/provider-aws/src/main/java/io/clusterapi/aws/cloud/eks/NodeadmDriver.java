package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.aws.planning.NodeadmData;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.secret.SecretDriver;
import io.clusterapi.provider.secret.SecretStore;
import io.clusterapi.provider.secret.SecretValues;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Map;

/** The Secret with the bootstrap data of a NodeadmConfig. */
final class NodeadmDriver extends SecretDriver {
  private final SecretValues sources;

  NodeadmDriver(SecretStore secrets) {
    super(secrets);
    this.sources =
        new SecretValues(
            secrets,
            "contents",
            NodeadmData.SECRET_MISSING,
            "SecretUnavailable",
            Duration.ofSeconds(5));
  }

  @Override
  public String kind() {
    return EksKinds.NODEADM;
  }

  @Override
  protected String name(PartTry attempt) {
    return attempt.parameters(EksParams.Nodeadm.class).secret();
  }

  @Override
  protected Uni<SecretDriver.Contents> generate(PartTry attempt) {
    EksParams.Nodeadm node = attempt.parameters(EksParams.Nodeadm.class);
    return Multi.createFrom()
        .iterable(NodeadmData.findSecrets(node.spec()))
        .onItem()
        .transformToUniAndConcatenate(reference -> {
          String key = reference.path("key").asText();
          return sources
              .read(attempt.owner().namespace(), reference.path("name").asText(), key)
              .map(values -> Map.entry(reference, values.bytes(key)));
        })
        .collect()
        .asMap(Map.Entry::getKey, Map.Entry::getValue)
        .map(values ->
            new SecretDriver.Contents(
                Map.of("value", NodeadmData.render(node, values), "format", "cloud-config"),
                Map.of()));
  }
}
