package io.clusterapi.clusterctl.command.snapshot;

import io.clusterapi.certificates.sealed.SealKeys;
import io.clusterapi.certificates.sealed.SealedFile;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.InputText;
import io.clusterapi.clusterctl.command.options.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code snapshot decrypt}. It needs no management plane. */
@Command(
    name = "decrypt",
    description =
        "Decrypts a file from a SnapshotStore, without connecting to a management plane."
            + " The file is either an etcd snapshot, which etcdutl can then read, or the snapshot's"
            + " manifest, which contains the cluster's certificates and keys.")
final class DecryptSnapshot implements Runnable {
  private final Terminal terminal;

  @Parameters(index = "0", paramLabel = "FILE", description = "The encrypted file.")
  private Path file;

  @Option(
      names = "--keys",
      required = true,
      paramLabel = "FILE",
      description =
          "File with the SnapshotStore's encryption keys, one per line; - reads standard input.")
  private String keys;

  @Option(
      names = {"-o", "--output"},
      required = true,
      paramLabel = "FILE",
      description = "File to create, readable only by you.")
  private Path output;

  DecryptSnapshot(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    Path source = terminal.workingDirectory().resolve(file);
    Path target = terminal.workingDirectory().resolve(output).toAbsolutePath();
    if (!Files.isReadable(source)) {
      throw new Failure("Cannot read " + file + ".", "Check the file's path and permissions.");
    }
    if (Files.exists(target) || !Files.isWritable(target.getParent())) {
      throw new Failure(
          "Cannot create " + output + ".",
          "Specify a new file in a writable directory with --output.");
    }
    String text = InputText.read("--keys", terminal.workingDirectory(), keys, terminal.in());
    try {
      decrypt(source, SealKeys.parse(text), target);
    } catch (IOException e) {
      throw new Failure("Cannot decrypt %s: %s.".formatted(file, e.getMessage()), "");
    }
    terminal
        .out()
        .println("Wrote " + output + ". It contains the cluster's secrets in unencrypted form.");
  }

  /** Damage may show only at the end, so the file gets its name last. */
  private static void decrypt(Path source, SealKeys sealKeys, Path target) throws IOException {
    Path partial = Files.createTempFile(target.getParent(), target.getFileName() + ".", ".part");
    partial.toFile().deleteOnExit();
    try {
      try (InputStream sealed = Files.newInputStream(source);
          InputStream plain = SealedFile.open(sealed, sealKeys);
          OutputStream out = Files.newOutputStream(partial)) {
        plain.transferTo(out);
      }
      Files.move(partial, target);
    } finally {
      Files.deleteIfExists(partial);
    }
  }
}
