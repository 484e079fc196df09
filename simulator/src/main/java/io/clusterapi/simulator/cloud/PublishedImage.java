package io.clusterapi.simulator.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A machine image that somebody has published or deleted while the simulator runs. It hides a
 * built-in image of the same name.
 *
 * @param name on AWS the AMI's name, on Azure the path of a version in lower case
 * @param fields as the simulator's README lists them
 */
public record PublishedImage(String name, JsonNode fields) {
  /** The detail of a ledger entry that names the image from which a machine was created. */
  public static final String LEDGER_DETAIL = "image";

  /** The hidden field of a machine with {@link #crashes}. */
  public static final String CRASHES = "crashes";

  private static final String TYPE = "published-image";

  private static Scope scope(String cloud) {
    return new Scope("images", cloud, "");
  }

  /** Also those that have been deleted. */
  public static List<PublishedImage> list(View view, String cloud) {
    return view.list(scope(cloud), TYPE).stream()
        .map(one -> new PublishedImage(one.id(), one.shown()))
        .toList();
  }

  public static Optional<PublishedImage> find(View view, String cloud, String name) {
    return view.find(scope(cloud), TYPE, name).map(one -> new PublishedImage(name, one.shown()));
  }

  public static void put(Transaction transaction, String cloud, String name, ObjectNode fields) {
    transaction.find(scope(cloud), TYPE, name).ifPresent(old -> transaction.delete(old.key()));
    transaction.create(scope(cloud), TYPE, name, fields, Documents.object());
  }

  public boolean isDeleted() {
    return fields.path("deleted").asBoolean();
  }

  /** Whether it exists in the region. */
  public boolean isIn(String region) {
    return !isDeleted() && (regions().isEmpty() || regions().contains(region));
  }

  /** Empty for all. */
  public List<String> regions() {
    return fields.path("regions").valueStream().map(JsonNode::asText).toList();
  }

  public Instant created() {
    return Instant.parse(fields.path("created").asText());
  }

  public String kubernetesVersion() {
    return fields.path("kubernetes").asText();
  }

  /** Whether a search for the newest image passes it over. */
  public boolean isDeprecated() {
    return fields.path("deprecated").asBoolean();
  }

  /** The container image whose Pods crash on it; empty for none. */
  public String crashes() {
    return fields.path(CRASHES).asText();
  }
}
