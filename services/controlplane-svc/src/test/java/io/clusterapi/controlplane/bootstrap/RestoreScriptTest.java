package io.clusterapi.controlplane.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the rendered data in a folder, with real curl and openssl and a played kubeadm. */
@EnabledOnOs(OS.LINUX)
class RestoreScriptTest {
  private static final byte[] SNAPSHOT = "all keys".getBytes(StandardCharsets.UTF_8);

  @TempDir Path root;
  private String prelude = "";

  @BeforeEach
  void installPrograms() throws Exception {
    for (String folder : List.of("bin", "etc/kubernetes/manifests", "run/cluster-api", "tmp")) {
      Files.createDirectories(root.resolve(folder));
    }
    install("sleep", "");
    install("etcdutl", "echo \"$@\" >restored; mkdir -p \"$5/member\"; cp \"$3\" \"$5/member\"");
    install(
        "kubeadm",
        """
        if [ "$2" != phase ]; then cat data/member/db >started; exit 0; fi
        cat >etc/kubernetes/manifests/etcd.yaml <<END
            - --data-dir=data
            - --initial-advertise-peer-urls=https://[fd00::7]:2380
            - --name=node-7
            image: etcd:3.6
        END
        """);
    Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
    cipher.init(
        Cipher.ENCRYPT_MODE,
        new SecretKeySpec(new byte[32], "AES"),
        new IvParameterSpec(new byte[16]));
    Files.write(copy(), cipher.doFinal(SNAPSHOT));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cloud-config", "ignition"})
  void kubeadmStartsOnTheRestoredData(String format) throws Exception {
    String log = boot(format);

    assertThat(root.resolve("started")).as(log).hasBinaryContent(SNAPSHOT);
    assertThat(root.resolve("restored"))
        .content()
        .contains(
            "--initial-cluster node-7=https://[fd00::7]:2380",
            "--bump-revision 77 --mark-compacted");
    assertThat(root.resolve("run/cluster-api")).isNotEmptyDirectory();
    assertThat(root.resolve("data/restore")).doesNotExist();
    assertThat(root.resolve("." + RestoreScript.PATH)).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"cloud-config,true", "cloud-config,false", "ignition,true", "ignition,false"})
  void aFailedOrChangedDownloadStartsNothing(String format, boolean arrives) throws Exception {
    Files.delete(copy());
    if (arrives) {
      Files.writeString(copy(), "other data");
    }

    assertThat(boot(format)).contains("the snapshot did not arrive intact");
    assertThat(root.resolve("started")).doesNotExist();
    assertThat(root.resolve("etc/kubernetes/manifests")).isEmptyDirectory();
    assertThat(root.resolve("run/cluster-api")).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({"3.5.21,true", "3.6.4,false"})
  void anImageWithoutEtcdutlRestoresWithAnOldEtcdctlOrSaysWhatToDo(String etcd, boolean works)
      throws Exception {
    Files.move(root.resolve("bin/etcdutl"), root.resolve("bin/restore"));
    install(
        "ctr",
        """
        [ "$3" = run ] || { echo etcd:3.6; exit 0; }
        shift 8
        [ "$1" = etcdctl ] || exit 1
        shift
        if [ "$1" = version ]; then echo "etcdctl version: %s"; else restore "$@"; fi
        """
            .formatted(etcd));
    // The test's host may have an etcdutl of its own.
    prelude = "command() { [ \"$2\" != etcdutl ]; }\n";

    String log = boot("cloud-config");

    assertThat(Files.exists(root.resolve("started"))).as(log).isEqualTo(works);
    assertThat(log.contains("etcd:3.6 lacks etcdutl; use etcd 3.6.5")).as(log).isEqualTo(!works);
  }

  @Test
  void kubeadmKeepsTheUsersSettingsAndAcceptsTheirDataFolder() throws Exception {
    assertThat(
            render(
                "{clusterConfiguration: {etcd: {local: {dataDir: /disk/etcd}}}, initConfiguration: {skipPhases: [show-join-command]}}"))
        .contains("DirAvailable--disk-etcd", "show-join-command", "addon/coredns");
    assertThat(render("initConfiguration: {nodeRegistration: {ignorePreflightErrors: [all]}}"))
        .doesNotContain("DirAvailable");
  }

  private Path copy() {
    return root.resolve("it's&$copy");
  }

  private String render(String spec) throws Exception {
    String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(SNAPSHOT));
    RestoreScript script =
        new RestoreScript(
            new SnapshotCopy(copy().toUri().toString(), "00".repeat(32), hash), "uid", 77);
    return BootstrapData.init(Specs.input(Specs.spec(spec), "v1.34.3"), Optional.of(script));
  }

  /** Returns the boot's log. */
  private String boot(String format) throws Exception {
    String data = render("format: " + format);
    boolean ignition = format.equals("ignition");
    Object script =
        ignition
            ? readIgnitionFile(data, RestoreScript.PATH)
            : Rendered.of(data).file(RestoreScript.PATH).get("content");
    Object commands =
        ignition
            ? readIgnitionFile(data, "/etc/kubeadm.sh")
            : ((List<?>) Rendered.of(data).config().get("runcmd")).getFirst();
    Files.writeString(root.resolve("." + RestoreScript.PATH), prelude + belowRoot(script));
    Process shell =
        new ProcessBuilder("sh", "-c", "PATH=$PWD/bin:$PATH\n" + belowRoot(commands))
            .directory(root.toFile())
            .redirectErrorStream(true)
            .start();
    String log = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    shell.waitFor();
    return log;
  }

  private static String belowRoot(Object script) {
    return script.toString().replaceAll("([ =])/(etc|run|tmp)/", "$1./$2/");
  }

  private static String readIgnitionFile(String data, String path) {
    String source =
        Specs.tree(data).at("/storage/files").findParents("path").stream()
            .filter(file -> file.path("path").asText().equals(path))
            .findFirst()
            .orElseThrow()
            .at("/contents/source")
            .asText();
    String[] parts = URI.create(source).getSchemeSpecificPart().split(",", 2);
    return parts[0].endsWith("base64")
        ? new String(Base64.getDecoder().decode(parts[1]), StandardCharsets.UTF_8)
        : parts[1];
  }

  private void install(String name, String script) throws Exception {
    Path program = Files.writeString(root.resolve("bin/" + name), "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
  }
}
