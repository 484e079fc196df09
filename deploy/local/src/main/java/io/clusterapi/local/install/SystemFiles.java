package io.clusterapi.local.install;

import io.clusterapi.certificates.PrivateFiles;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.failure.PlainWords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes and deletes the files of an installation as root, whatever the caller's umask is. */
public record SystemFiles(Host host) {
  /** Creates the directory or corrects its owner and mode. Missing parents are readable for all. */
  public void directory(Path path, String owner, String group, String mode) {
    host.require("install", "-d", "-o", owner, "-g", group, "-m", mode, path.toString());
  }

  /**
   * Replaces a file in one step. In {@code /etc/capi}, it gets the service user's group.
   *
   * @param permissions such as {@code rw-r-----}
   */
  public void write(Path file, String text, String permissions) {
    try {
      if (!has(file, text)) {
        PrivateFiles.write(Files.exists(file) ? file.toRealPath() : file, text);
      }
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    } catch (IOException e) {
      throw failure("write", file, e);
    }
  }

  /** The numeric owner and group, such as {@code 0:0}; empty if there is no such file. */
  Optional<String> owner(Path path) {
    return Optional.of(host.run("stat", "--dereference", "--format=%u:%g", path.toString()))
        .map(result -> result.output().strip())
        .filter(ids -> ids.matches("\\d+:\\d+"));
  }

  /** Creates or replaces a symbolic link in one step. */
  public void link(Path link, Path target) {
    Path draft = link.resolveSibling(link.getFileName() + ".new");
    try {
      Files.deleteIfExists(draft);
      Files.move(Files.createSymbolicLink(draft, target), link, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw failure("create the link", link, e);
    }
  }

  /** Deletes a file or a tree. It follows no link and enters no other file system. */
  public void delete(Path path) {
    host.require("rm", "-rf", "--one-file-system", path.toString());
  }

  /** Forces the path's file system to disk. */
  public void sync(Path path) {
    host.require("sync", "-f", path.toString());
  }

  static boolean has(Path file, String text) {
    try {
      return Files.exists(file)
          && Arrays.equals(Files.readAllBytes(file), text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw failure("read", file, e);
    }
  }

  /** The entries by name; none for a missing directory. */
  public static List<Path> list(Path directory) {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    } catch (IOException e) {
      throw failure("read", directory, e);
    }
  }

  /** The path without symbolic links, as far as it exists. */
  public static Path resolve(Path path) {
    Path absolute = path.toAbsolutePath();
    try {
      return absolute.toRealPath();
    } catch (IOException _) {
      return resolve(absolute.getParent()).resolve(absolute.getFileName()).normalize();
    }
  }

  public static Failure failure(String verb, Path path, IOException cause) {
    return new Failure(
        "Cannot %s %s: %s.".formatted(verb, path, PlainWords.of(cause)),
        "Fix the cause, and repeat the command.");
  }
}
