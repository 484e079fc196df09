package io.clusterapi.cluster.chart;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Mapper;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.template.GoTemplate;
import io.clusterapi.topology.template.TemplateFailure;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.semver4j.Semver;
import org.yaml.snakeyaml.LoaderOptions;

/**
 * Finds versions and archives in chart repositories and OCI registries. Helm itself downloads
 * nothing.
 */
public final class Repositories {
  private static final int INDEX_MIB = 16;
  private static final int CHART_MIB = 4;
  private static final int MOST_PAGES = 20;
  private static final int MOST_VERSIONS = 20_000;
  private static final Set<String> CHART_LAYERS =
      Set.of("application/vnd.cncf.helm.chart.content.v1.tar+gzip", "application/tar+gzip");
  private static final Pattern NEXT_PAGE = Pattern.compile("<([^>]+)>; *rel=\"?next");
  private final Vertx vertx;
  private final AllowedSources allowed;
  private final HttpClients outbound;

  /** The key has the login, so nobody gets a chart through the login of another. */
  private final Cache<List<Object>, byte[]> archives =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(8 << 20)
          .weigher((List<Object> _, byte[] archive) -> archive.length)
          .expireAfterWrite(Duration.ofMinutes(5))
          .build();

  /**
   * @param digest SHA-256; empty for an entry of an index
   */
  private record Offer(String url, String digest) {}

  public Repositories(Vertx vertx, AllowedSources allowed, HttpClients outbound) {
    this.vertx = vertx;
    this.allowed = allowed;
    this.outbound = outbound;
  }

  String locate(String repository) {
    return allowed.locate(repository);
  }

  /** The newest version in a range. */
  String resolve(ChartSource source, String range) {
    Downloads downloads = new Downloads(vertx, allowed, outbound, source);
    try {
      Set<String> versions =
          source.isRegistry() ? listTags(source, downloads) : readIndex(source, downloads).keySet();
      return versions.contains(range)
          ? range
          : versions.stream()
              .filter(version -> Semver.isValid(version) && isIn(range, version))
              .max(Comparator.comparing(Semver::parse))
              .orElseThrow(() -> missing(source, range));
    } catch (IOException | IllegalArgumentException _) {
      throw unreadable(source);
    }
  }

  /** Helm reads a range as Sprig's function does. */
  private static boolean isIn(String range, String version) {
    try {
      return GoTemplate.parse("{{ semverCompare .range .version }}")
          .render(
              Mapper.json().createObjectNode().put("range", range).put("version", version),
              new Budget())
          .text()
          .equals("true");
    } catch (TemplateFailure _) {
      return false;
    }
  }

  /** The checked archive. */
  byte[] fetch(ChartSource source, String version) {
    List<Object> key = List.of(source, version);
    byte[] archive = archives.getIfPresent(key);
    if (archive == null) {
      archive = ChartArchive.check(download(source, version));
      archives.put(key, archive);
    }
    return archive;
  }

  private byte[] download(ChartSource source, String version) {
    Downloads downloads = new Downloads(vertx, allowed, outbound, source);
    try {
      Offer offer =
          (source.isRegistry()
                  ? findLayer(source, version, downloads)
                  : findEntry(readIndex(source, downloads), version))
              .orElseThrow(() -> missing(source, version));
      byte[] archive =
          downloads.get(downloads.follow(source.url(), offer.url()), CHART_MIB).body().getBytes();
      if (!offer.digest().isEmpty()
          && !offer.digest().endsWith(Hashing.sha256().hashBytes(archive).toString())) {
        throw ChartFailure.refused(
            "version %s of %s does not match its published digest; contact its publisher"
                .formatted(version, source));
      }
      return archive;
    } catch (IOException | IllegalArgumentException _) {
      throw unreadable(source);
    }
  }

  private static Optional<Offer> findEntry(Map<String, Offer> index, String version) {
    return Stream.of(version, "v" + version, version.replaceFirst("^v", ""))
        .map(index::get)
        .filter(Objects::nonNull)
        .findFirst();
  }

  private static URI inRegistry(ChartSource source, String path) {
    return source.url().resolve("/v2" + source.url().getPath() + source.chart() + path);
  }

  private static Optional<Offer> findLayer(ChartSource source, String version, Downloads downloads)
      throws IOException {
    JsonNode manifest =
        Mapper.json()
            .readTree(
                downloads
                    .get(inRegistry(source, "/manifests/" + version.replace('+', '_')), 1)
                    .open());
    return manifest
        .path("layers")
        .valueStream()
        .filter(layer -> CHART_LAYERS.contains(layer.path("mediaType").asText()))
        .map(layer -> layer.path("digest").asText())
        .filter(digest -> digest.matches("sha256:[0-9a-f]{64}"))
        .findFirst()
        .map(digest -> new Offer(inRegistry(source, "/blobs/" + digest).toString(), digest));
  }

  private static Set<String> listTags(ChartSource source, Downloads downloads) throws IOException {
    Set<String> tags = new TreeSet<>();
    URI page = inRegistry(source, "/tags/list?n=1000");
    for (int i = 0; i < MOST_PAGES && tags.size() < MOST_VERSIONS; i++) {
      Downloads.Answer answer = downloads.get(page, 1);
      Mapper.json()
          .readTree(answer.open())
          .path("tags")
          .forEach(tag -> tags.add(tag.asText().replace('_', '+')));
      Matcher next = NEXT_PAGE.matcher(String.valueOf(answer.headers().get("Link")));
      if (!next.find()) {
        return tags;
      }
      page = page.resolve(next.group(1));
    }
    throw ChartFailure.refused(
        source + " has too many tags to search; specify an exact version in spec.version");
  }

  /** Reads the index as a stream, since it lists all versions of all charts. */
  private static Map<String, Offer> readIndex(ChartSource source, Downloads downloads)
      throws IOException {
    LoaderOptions limits = new LoaderOptions();
    limits.setCodePointLimit(INDEX_MIB << 20);
    InputStream index = downloads.get(source.url().resolve("index.yaml"), INDEX_MIB).open();
    Map<String, Offer> offers = new TreeMap<>();
    try (JsonParser entries =
        new FilteringParserDelegate(
            YAMLFactory.builder().loaderOptions(limits).build().createParser(index),
            new JsonPointerBasedFilter(
                JsonPointer.compile("/entries").appendProperty(source.chart())),
            TokenFilter.Inclusion.ONLY_INCLUDE_ALL,
            false)) {
      entries.nextToken();
      while (offers.size() < MOST_VERSIONS && entries.nextToken() == JsonToken.START_OBJECT) {
        readEntry(entries, offers);
      }
    }
    return offers;
  }

  private static void readEntry(JsonParser entry, Map<String, Offer> offers) throws IOException {
    Map<String, String> fields = new HashMap<>(Map.of("version", "", "urls", ""));
    while (entry.nextToken() == JsonToken.FIELD_NAME) {
      String field = entry.currentName();
      if (entry.nextToken() == JsonToken.START_ARRAY && field.equals("urls")) {
        while (entry.nextToken() == JsonToken.VALUE_STRING) {
          fields.replace(field, "", entry.getText());
        }
      } else {
        fields.replace(field, entry.getText());
        entry.skipChildren();
      }
    }
    // Helm ignores the digest of an index, so publishers let it go stale.
    offers.putIfAbsent(fields.get("version"), new Offer(fields.get("urls"), ""));
  }

  private static OperationFailure missing(ChartSource source, String version) {
    return ChartFailure.unavailable(
        "%s has no version %s; check spec.chartName and spec.version".formatted(source, version));
  }

  private static OperationFailure unreadable(ChartSource source) {
    return ChartFailure.unavailable(
        source.location() + " does not respond like a Helm chart repository; check spec.repoURL");
  }
}
