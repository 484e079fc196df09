package io.clusterapi.e2e.server;

import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;

/** An ext4 file system in a sparse file, which the engine mounts while its server runs. */
record DataDisk(Path image) {
  static final String MOUNT_POINT = "/var/lib/capi";

  static DataDisk create(Path image, int megabytes) {
    run("mkfs.ext4", "-q", "-m0", "-b4096", image.toString(), megabytes + "M");
    DataDisk disk = new DataDisk(image);
    Podman.run(
        "volume",
        "create",
        "--opt=type=ext4",
        "--opt=o=loop,noinit_itable",
        "--opt=device=" + image,
        disk.volume());
    return disk;
  }

  String volume() {
    return image.getFileName().toString();
  }

  /** Copies the blocks that have reached the disk. The file system's page cache is left out. */
  void snapshot() throws IOException {
    FileTime before;
    // The kernel may write back during the copy, even if all processes are paused.
    do {
      before = Files.getLastModifiedTime(image);
      run("cp", "--sparse=always", image.toString(), copy().toString());
    } while (!before.equals(Files.getLastModifiedTime(image)));
  }

  /** Discards what was written after the snapshot, once the engine has unmounted the disk. */
  void revert() throws IOException {
    await("the unmount of " + image)
        .atMost(Settings.patience())
        .until(() -> run("losetup", "--associated", image.toString()).isBlank());
    Files.move(copy(), image, StandardCopyOption.REPLACE_EXISTING);
  }

  private Path copy() {
    return Path.of(image + ".snapshot");
  }

  private static String run(String... command) {
    return Commands.run(new ProcessBuilder(command));
  }
}
