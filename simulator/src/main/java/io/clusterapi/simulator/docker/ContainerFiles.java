package io.clusterapi.simulator.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.simulator.cloud.Resource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Copies text files into and out of containers, as tar archives. */
final class ContainerFiles {
  private ContainerFiles() {}

  static JsonNode write(Call call) {
    Resource container = call.require(Containers.TYPE, call.id());
    call.transaction().put(container.withHidden(files -> unpack(call, files)));
    return TextNode.valueOf("");
  }

  private static void unpack(Call call, ObjectNode files) {
    String folder = call.parameter("path").replaceFirst("/?$", "/");
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(new ByteArrayInputStream(call.body().getBytes(UTF_8)))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        files.put(folder + entry.getName(), new String(tar.readAllBytes(), UTF_8));
      }
    } catch (IOException _) {
      throw new EngineError(400, "archive/tar: invalid tar header");
    }
  }

  static JsonNode read(Call call) {
    String path = call.parameter("path");
    JsonNode file = call.require(Containers.TYPE, call.id()).hidden().path(path);
    if (file.isMissingNode()) {
      throw new EngineError(404, "Could not find the file " + path + " in container " + call.id());
    }
    byte[] content = file.asText().getBytes(UTF_8);
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(archive)) {
      TarArchiveEntry entry = new TarArchiveEntry(path.substring(path.lastIndexOf('/') + 1));
      entry.setSize(content.length);
      tar.putArchiveEntry(entry);
      tar.write(content);
      tar.closeArchiveEntry();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return TextNode.valueOf(archive.toString(UTF_8));
  }
}
