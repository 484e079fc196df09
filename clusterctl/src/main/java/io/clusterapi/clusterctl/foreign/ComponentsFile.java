package io.clusterapi.clusterctl.foreign;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.InputText;
import io.clusterapi.failure.PlainWords;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.semver4j.Semver;

/**
 * The components file of a provider, with its variables.
 *
 * @param version the release; empty if the location names none
 */
record ComponentsFile(String version, String text) {
  static final int MAX_BYTES = 32 * 1024 * 1024;

  private static final String LATEST = "latest";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Upstream's form of a GitHub address, which is not the address of the file. */
  private static final Pattern RELEASE =
      Pattern.compile("(.+/releases)/(?:download/)?([^/]+)/(?:download/)?([^/]+)");

  static ComponentsFile find(ProviderRequest request, ClusterctlConfig config) {
    String location =
        Optional.of(request.location())
            .filter(given -> !given.isEmpty())
            .or(() -> config.findLocation(request))
            .orElseThrow(() ->
                new Failure(
                    "%s specifies \"%s\", which is not a known provider."
                        .formatted(request.option(), request.name()),
                    ("clusterctl config repositories lists the providers."
                            + " For any other provider, use\n%s %s=FILE, or add it to clusterctl.yaml.")
                        .formatted(request.option(), request.name())));
    return location.matches("https?://.*")
        ? download(request, location)
        : readLocal(request, config.folder().resolve(location.replaceFirst("^file://", "")));
  }

  /**
   * Takes a file, its folder, or upstream's layout {@code [PROVIDER/]VERSION/FILE} below a folder.
   * A file in that layout stands for its siblings of other versions too.
   */
  private static ComponentsFile readLocal(ProviderRequest request, Path path) {
    Path file = path.toAbsolutePath().normalize();
    if (Files.isDirectory(file.resolve(request.label()))) {
      file = file.resolve(request.label());
    }
    if (Files.isDirectory(file)) {
      Path inside = file.resolve(request.type().componentsFile());
      file = Files.exists(inside) ? inside : file.resolve(LATEST).resolve(inside.getFileName());
    }
    String version = String.valueOf(file.getParent().getFileName());
    if (version.equals(LATEST) || isVersion(version)) {
      Path versions = file.getParent().getParent();
      if (!request.version().isEmpty()) {
        version = request.version();
      } else if (version.equals(LATEST)) {
        version = findNewest(versions).orElse(LATEST);
      }
      file = versions.resolve(version).resolve(file.getFileName());
    } else {
      version = request.version();
    }
    return new ComponentsFile(
        version.equals(LATEST) ? "" : version,
        InputText.read(request.option(), path, file.toString(), InputStream.nullInputStream()));
  }

  private static boolean isVersion(String text) {
    return text.startsWith("v") && Semver.isValid(text);
  }

  /** A release wins over every pre-release. */
  private static Optional<String> findNewest(Path versions) {
    try (Stream<Path> folders = Files.list(versions)) {
      return folders
          .map(folder -> folder.getFileName().toString())
          .filter(ComponentsFile::isVersion)
          .max(
              Comparator.comparing((String name) -> new Semver(name).getPreRelease().isEmpty())
                  .thenComparing(Semver::new));
    } catch (IOException _) {
      // Reading the file reports the missing folder.
      return Optional.empty();
    }
  }

  private static ComponentsFile download(ProviderRequest request, String location) {
    String address = resolveRelease(location, request.version());
    String remedy =
        "Check the URL and the version. Or download the file, and use\n%s %s=FILE."
            .formatted(request.option(), request.name());
    try {
      HttpResponse<InputStream> answer =
          HttpClient.newBuilder()
              .followRedirects(HttpClient.Redirect.NORMAL)
              .connectTimeout(TIMEOUT)
              .build()
              .send(
                  HttpRequest.newBuilder(URI.create(address)).timeout(TIMEOUT).build(),
                  HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream body = answer.body()) {
        if (answer.statusCode() != 200) {
          throw new Failure("%s answers %d.".formatted(address, answer.statusCode()), remedy);
        }
        // One byte more, so that the reader of the objects refuses a larger file.
        return new ComponentsFile(
            findRelease(answer).orElse(request.version()),
            new String(body.readNBytes(MAX_BYTES + 1), StandardCharsets.UTF_8));
      }
    } catch (IOException | IllegalArgumentException e) {
      throw new Failure("Cannot read %s: %s.".formatted(address, PlainWords.of(e)), remedy);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("Interrupted while reading " + address + ".", "");
    }
  }

  /** The address of a release's file. Other addresses stay as they are. */
  private static String resolveRelease(String location, String wanted) {
    Matcher parts = RELEASE.matcher(location);
    if (!parts.matches()) {
      return location;
    }
    String version = wanted.isEmpty() ? parts.group(2) : wanted;
    String middle = version.equals(LATEST) ? "/latest/download/" : "/download/" + version + "/";
    return parts.group(1) + middle + parts.group(3);
  }

  /** The address of the newest release redirects to the address with its version. */
  private static Optional<String> findRelease(HttpResponse<InputStream> answer) {
    Matcher parts = RELEASE.matcher(answer.uri().getPath());
    return parts.matches() && isVersion(parts.group(2))
        ? Optional.of(parts.group(2))
        : answer.previousResponse().flatMap(ComponentsFile::findRelease);
  }
}
