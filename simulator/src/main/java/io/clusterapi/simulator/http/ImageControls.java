package io.clusterapi.simulator.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.PublishedImage;
import io.clusterapi.simulator.cloud.World;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code /images/{cloud}/{name}}: publishes and deletes machine images. */
public final class ImageControls implements CloudApi {
  private static final Pattern PATH = Pattern.compile("/images/(?:(aws)/(.+)|(azure)(/.+))");
  private static final ObjectMapper JSON = new ObjectMapper();

  private record Fields(
      String kubernetes,
      String owner,
      boolean hidden,
      List<String> regions,
      boolean deprecated,
      String crashes) {}

  private final World world;

  public ImageControls(World world) {
    this.world = world;
  }

  /** A signed request is for a bucket of this name. */
  @Override
  public boolean serves(CloudRequest request) {
    return PATH.matcher(request.path()).matches()
        && request.query().isEmpty()
        && !request.headers().containsKey("authorization");
  }

  @Override
  public CompletionStage<CloudResponse> answer(CloudRequest request) {
    return CompletableFuture.completedFuture(
        switch (request.method()) {
          case "PUT" -> publish(request);
          case "DELETE" -> store(request, JSON.createObjectNode().put("deleted", true));
          default -> refusal(405, "Use PUT or DELETE on " + request.path());
        });
  }

  private CloudResponse publish(CloudRequest request) {
    String expected = "The body must be JSON such as {\"kubernetes\":\"v1.35.3\"}";
    try {
      Fields fields = JSON.readValue(request.body(), Fields.class);
      if (fields == null || fields.kubernetes == null) {
        return refusal(400, expected);
      }
      ObjectNode image = (ObjectNode) JSON.readTree(request.body());
      image.put("created", world.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString());
      return store(request, image);
    } catch (JsonProcessingException e) {
      return refusal(400, expected + ": " + e.getOriginalMessage());
    }
  }

  private CloudResponse store(CloudRequest request, ObjectNode image) {
    Matcher path = PATH.matcher(request.path());
    boolean aws = path.matches() && path.group(1) != null;
    String name = aws ? path.group(2) : path.group(4).toLowerCase(Locale.ROOT);
    return world.write(transaction -> {
      PublishedImage.put(transaction, aws ? "aws" : "azure", name, image);
      return new CloudResponse(200, "application/json", image.toString(), Map.of());
    });
  }

  private static CloudResponse refusal(int status, String message) {
    return new CloudResponse(status, "text/plain; charset=UTF-8", message + "\n", Map.of());
  }
}
