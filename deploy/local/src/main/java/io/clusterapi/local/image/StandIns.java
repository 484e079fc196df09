package io.clusterapi.local.image;

import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import io.clusterapi.embedded.CacheFolder;
import io.clusterapi.embedded.ServerImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Stand-ins for the images of Kafka and PostgreSQL, for machines that cannot pull. They have the
 * servers that {@code ./capi up} runs, and take the variables and arguments of the official images.
 *
 * @param project has the manifests that name the official images
 * @param folder gets the files
 * @param base must be the {@link MachineBase}, since the shell and its libraries are this machine's
 */
record StandIns(Path project, Path folder, BaseImage base, Registry jib) {
  private static final Pattern IMAGE = Pattern.compile("image: (\\S+)");

  /** Writes {@code capi-SERVER.tar}, and returns the name of its image. */
  String write(String server) throws IOException, InterruptedException {
    String name = ImageBuild.STAND_IN_REPOSITORY + "/" + readOfficialName(server);
    Path generated = Files.createDirectories(folder.resolve("cache/" + server));
    try {
      jib.run(
          server.equals("kafka") ? describeKafka(generated) : describePostgres(generated),
          Containerizer.to(TarImage.at(folder.resolve("capi-" + server + ".tar")).named(name)));
    } catch (InvalidImageReferenceException e) {
      throw new IOException(
          "The image name in the Kubernetes manifest for "
              + server
              + " is not a valid image reference",
          e);
    }
    return name;
  }

  private String readOfficialName(String server) throws IOException {
    Path manifest =
        project.resolve("deploy/kubernetes/components/evaluation-servers/" + server + ".yaml");
    return IMAGE
        .matcher(Files.readString(manifest))
        .results()
        .findFirst()
        .orElseThrow(() -> new IOException(manifest + " does not specify an image"))
        .group(1);
  }

  private JibContainerBuilder describeKafka(Path generated)
      throws IOException, InterruptedException {
    // Testcontainers calls the official image's script by this path.
    String run = "/etc/kafka/docker/run";
    String command =
        ServerImages.kafka("/" + base.java() + "/bin/java", "/opt/kafka/libs/*").stream()
            .map(word -> "'" + word + "'")
            .collect(Collectors.joining(" "));
    Path script = Files.writeString(generated.resolve("run"), "#!/bin/sh\nexec " + command + "\n");
    MachineFiles files =
        new MachineFiles()
            .addCommands("sh", "bash", "sleep")
            .addFolder(
                ServerImages.unpackKafka(CacheFolder.locate()),
                "/opt/kafka/libs",
                file -> file.toString().endsWith(".jar"));
    return Jib.from(TarImage.at(base.file()))
        .addFileEntriesLayer(
            files
                .toLayer("kafka")
                .addEntry(script, AbsoluteUnixPath.get(run), FilePermissions.fromOctalString("755"))
                .build())
        .addEnvironmentVariable("KAFKA_LOG_DIRS", "/tmp/kafka-logs")
        .setProgramArguments(run)
        .setUser("1000:1000");
  }

  private JibContainerBuilder describePostgres(Path generated)
      throws IOException, InterruptedException {
    Path postgres = ServerImages.unpackPostgres(CacheFolder.locate()).toRealPath();
    // initdb refuses a user without a name.
    Path users =
        Files.writeString(
            generated.resolve("passwd"), "postgres:x:999:999::/var/lib/postgresql:/bin/sh\n");
    MachineFiles files =
        new MachineFiles()
            .addCommands("sh", "cat", "chmod", "cp", "find", "mkdir", "rm")
            .addFile(users, "/etc/passwd")
            .addFolder(postgres, "/opt/postgres", _ -> true)
            .addLibraries(
                List.of(postgres.resolve("bin/initdb"), postgres.resolve("bin/postgres")),
                library -> !library.startsWith(postgres))
            .addBeside("libc.so.6", "libnss_files.so.2");
    return MachineBase.startEmpty()
        .addFileEntriesLayer(
            files
                .toLayer("postgres")
                .addEntry(
                    generated,
                    AbsoluteUnixPath.get("/var/lib/postgresql"),
                    FilePermissions.fromOctalString("700"),
                    Images.DATE,
                    "999:999")
                .build())
        .addEnvironmentVariable("POSTGRES_LISTEN_ADDRESSES", "*")
        .setEntrypoint(
            ServerImages.stopByInterrupt(ServerImages.postgres("/opt/postgres", List.of())))
        .setUser("999:999");
  }
}
