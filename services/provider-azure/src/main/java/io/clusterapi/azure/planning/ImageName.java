package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.part.Account;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an {@code imageReference} names. Only a reference of a known form becomes a name, because
 * its text ends up in the path of a call.
 *
 * @param definition the path of a gallery's image, a Marketplace SKU or a managed image
 * @param version {@link #LATEST} if Azure chooses; empty for a managed image
 */
public record ImageName(Source source, String definition, String version) {
  public static final String LATEST = "latest";

  public enum Source {
    GALLERY,
    COMMUNITY,
    MARKETPLACE,
    MANAGED
  }

  /** The parameters of an {@link ImageQuery}. */
  public record Lookup(ImageName image, String subscription, String location) {}

  private static final String STEP = "\\w[\\w.()-]*";
  private static final String GROUP =
      "/subscriptions/%1$s/resourceGroups/%1$s/providers/Microsoft\\.Compute".formatted(STEP);
  private static final String VERSION = "(?:/versions/(latest|[\\d.]*\\d))?";
  private static final Pattern GALLERY = pattern("(" + GROUP + "/galleries/%1$s/images/%1$s)");
  private static final Pattern COMMUNITY = pattern("(/communityGalleries/%1$s/images/%1$s)");
  private static final Pattern MARKETPLACE =
      pattern("(/publishers/%1$s/artifacttypes/vmimage/offers/%1$s/skus/%1$s)");
  private static final Pattern MANAGED = Pattern.compile("(?i)" + GROUP + "/images/" + STEP);

  private static Pattern pattern(String definition) {
    return Pattern.compile("(?i)" + definition.formatted(STEP) + VERSION);
  }

  /** What the reference asks for. */
  public static Optional<ImageName> of(JsonNode reference) {
    String id = reference.path("communityGalleryImageId").asText(reference.path("id").asText());
    if (MANAGED.matcher(id).matches()) {
      return Optional.of(new ImageName(Source.MANAGED, id, ""));
    }
    if (!id.isEmpty()) {
      return match(Source.GALLERY, GALLERY, id).or(() -> match(Source.COMMUNITY, COMMUNITY, id));
    }
    return match(
        Source.MARKETPLACE,
        MARKETPLACE,
        "/publishers/%s/artifacttypes/vmimage/offers/%s/skus/%s/versions/%s"
            .formatted(
                reference.path("publisher").asText(),
                reference.path("offer").asText(),
                reference.path("sku").asText(),
                reference.path("version").asText()));
  }

  private static Optional<ImageName> match(Source source, Pattern pattern, String text) {
    return Optional.of(pattern.matcher(text))
        .filter(Matcher::matches)
        .map(found ->
            new ImageName(
                source,
                found.group(1),
                found.group(2) == null ? LATEST : found.group(2).toLowerCase(Locale.ROOT)));
  }

  /** The ID of the image that a virtual machine booted; empty until Azure has chosen it. */
  public static Optional<String> findBooted(JsonNode machine) {
    JsonNode reference = machine.at("/properties/storageProfile/imageReference");
    return of(reference)
        .map(
            name -> name.isLatest() ? name.at(reference.path("exactVersion").asText(LATEST)) : name)
        .filter(name -> !name.isLatest())
        .map(ImageName::id);
  }

  /** The reference with the version of that image; as it is if the ID is of another definition. */
  static ObjectNode pin(ObjectNode reference, String id) {
    Optional<ImageName> name =
        of(reference).filter(found -> found.isLatest() && found.isDefinitionOf(id));
    if (name.isEmpty()) {
      return reference;
    }
    String version = id.substring(id.lastIndexOf('/') + 1);
    if (name.get().source == Source.MARKETPLACE) {
      return reference.deepCopy().put("version", version);
    }
    String step = name.get().source == Source.COMMUNITY ? "/Versions/" : "/versions/";
    return reference
        .deepCopy()
        .put(
            reference.has("id") ? "id" : "communityGalleryImageId",
            name.get().definition + step + version);
  }

  boolean isDefinitionOf(String id) {
    return id.startsWith(at("").key() + "/versions/");
  }

  private boolean isLatest() {
    return version.equals(LATEST);
  }

  public ImageName at(String other) {
    return new ImageName(source, definition, other);
  }

  /** Azure ignores the case of names, and does not always return it as it was sent. */
  public String id() {
    return path().toLowerCase(Locale.ROOT);
  }

  /** The key of the lookup, which is the same in every region. */
  public String key() {
    return isLatest() ? at("").id() : id();
  }

  public String path() {
    return version.isEmpty() ? definition : definition + "/versions/" + version;
  }

  /** The name in reports and in a RolloutPolicy, such as {@code ubuntu-2404/1.35.3}. */
  public String shortName() {
    String last = definition.substring(definition.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
    return version.isEmpty() ? last : last + "/" + version;
  }

  ImageQuery toQuery(Place place, Account account) {
    return ImageQuery.of(
        account, isLatest(), key(), new Lookup(this, place.subscription(), place.location()));
  }
}
