package io.clusterapi.local.server;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.certificates.sealed.SealException;
import io.clusterapi.certificates.sealed.SealKeys;
import io.clusterapi.certificates.sealed.SealedFile;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.failure.PlainWords;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;

/**
 * What a further server needs of an installation. The file is encrypted with a random key.
 *
 * @param configuration texts by their paths below {@code /etc/capi}
 * @param keys the texts of the {@link SharedKeys}
 * @param userId of the service user, which owns the files on a shared mount; null if it is unknown
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record JoinFile(
    String version, Map<String, String> configuration, Map<String, String> keys, String userId) {
  private static final String NAME = "capi-join";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Writes a new file, and returns its key. */
  String write(Path file) {
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    String key = Base64.getEncoder().encodeToString(random);
    try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
      SealedFile.write(
          new ByteArrayInputStream(JSON.writeValueAsBytes(this)), NAME, SealKeys.parse(key), out);
      return key;
    } catch (FileAlreadyExistsException _) {
      throw new Failure(
          file + " already exists.", "Delete the existing file, or specify another file name.");
    } catch (IOException e) {
      throw new Failure(
          "Cannot write %s: %s.".formatted(file, PlainWords.of(e)), "Specify another file.");
    }
  }

  static JoinFile read(Path file, String key) {
    JoinFile content;
    try (InputStream in = Files.newInputStream(file)) {
      content =
          JSON.readValue(
              SealedFile.open(in, SealKeys.parse(key), NAME).readAllBytes(), JoinFile.class);
    } catch (SealException _) {
      throw new Failure(
          "The key does not decrypt %s, or the file is damaged.".formatted(file),
          "Use the file and the key from the same run of capi server invite.");
    } catch (IOException e) {
      throw new Failure("Cannot read %s: %s.".formatted(file, PlainWords.of(e)), "");
    }
    if (!content.version.equals(Clusterctl.version())) {
      throw new Failure(
          "The join file %s was created by version %s, but this package is version %s. The versions must match."
              .formatted(file, content.version, Clusterctl.version()),
          "Install the package that the other servers run, or create a new join file.");
    }
    if (!SharedKeys.FILES.containsAll(content.keys.keySet())
        || content.configuration.keySet().stream()
            .map(Path::of)
            .anyMatch(path -> path.isAbsolute() || path.normalize().startsWith(".."))) {
      throw new Failure(
          "The join file " + file + " refers to a file outside the installation.",
          "Create a new file with capi server invite.");
    }
    return content;
  }

  /** Leaves out the texts. */
  @Override
  public String toString() {
    return "JoinFile[" + version + "]";
  }
}
