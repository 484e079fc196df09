package io.clusterapi.model.ignition;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TranslationTest {
  private static JsonNode tree(String yaml) {
    return Manifests.value(yaml, Limits.DEFAULT);
  }

  private static JsonNode translated(String text) {
    Translation translation = Translation.of(text, true, false);
    assertThat(translation.errors()).isEmpty();
    return tree(translation.config().toString());
  }

  @Test
  void fieldsGetTheNamesAndUnitsOfIgnition() {
    assertThat(
            translated(
                """
                storage:
                  disks:
                  - device: /dev/sdb
                    wipe_table: yes
                    partitions: [{number: 1, size: 2GiB, start: 0, type_guid: swap_partition}]
                  files:
                  - {path: /a, mode: 0744, user: {id: 5}, contents: {inline: !!binary /w==}}
                  - {path: /b, mode: 420, filesystem: oem, contents: {inline: 010}}
                passwd:
                  users: [{name: core, ssh_authorized_keys: [k], no_create_home: true}]
                """))
        .isEqualTo(
            tree(
                """
                storage:
                  disks:
                  - device: /dev/sdb
                    wipeTable: true
                    partitions:
                    - {number: 1, sizeMiB: 2048, startMiB: 0, typeGuid: 0657fd6d-a4ab-43c4-84e5-0933c84b4f4f}
                  files:
                  - {filesystem: root, path: /a, mode: 484, user: {id: 5}, contents: {source: 'data:;base64,/w=='}}
                  - {filesystem: oem, path: /b, mode: 420, contents: {source: 'data:;base64,MDEw'}}
                passwd:
                  users: [{name: core, sshAuthorizedKeys: [k], noCreateHome: true}]
                """));
  }

  @Test
  void updateAndLocksmithShareOneFile() {
    assertThat(
            translated("update: {group: Beta}\nlocksmith: {reboot_strategy: off}")
                .at("/storage/files/0/contents/source")
                .asText())
        .isEqualTo(DataUrls.of("GROUP=beta\nREBOOT_STRATEGY=\"off\"\n"));
  }

  @Test
  void anchorsAndMergeKeysWork() {
    assertThat(
            translated(
                    "storage: {directories: [&one {path: /a, mode: 0700}, {<<: *one, path: /b}]}")
                .at("/storage/directories/1"))
        .isEqualTo(tree("{filesystem: root, path: /b, mode: 448}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "storage: {files: [{path: SECRET}]} | storage.files[0].path must be an absolute path",
        "storage: {files: [{mode: 0644}]} | storage.files[0].path is missing",
        "storage: {files: [{path: /a, mode: SECRET}]} | storage.files[0].mode must be a whole number",
        "storage: {files: [{path: /a, mode: 7777}]} | storage.files[0].mode must be at most 07777",
        "storage: {files: {path: /a}} | storage.files must be a list",
        "storage: {files: [SECRET]} | storage.files[0] must be an object",
        "storage: {files: [{path: /a, contents: {local: a}}]} | storage.files[0].contents.local is not supported",
        "storage: {files: [{path: /a, contents: {remote: {url: 'ftp://SECRET'}}}]} | storage.files[0].contents.remote.url must be a URL",
        "storage: {files: [{path: /a, filesystem: oem}]} | storage.files[0].filesystem must be \"root\" in Ignition 3",
        "storage: {files: [{path: /a}], links: [{path: /a, target: /b}]} | storage.links[0].path appears in storage.files too",
        "storage: {disks: [{device: /d, partitions: [{size: 1GiB}]}]} | storage.disks[0].partitions[0] needs a number or a label",
        "storage: {filesystems: [{mount: {device: /d, format: zfs}}]} | storage.filesystems[0].mount.format must be one of",
        "systemd: {units: [{name: kubeadm}]} | systemd.units[0].name must end in the type of a unit",
        "etcd: {version: 3.5.0} | etcd is not supported"
      })
  void anErrorNamesLineAndFieldAndNoValue(String text, String error) {
    assertThat(Translation.of("# first line\n" + text, false, true).errors())
        .singleElement()
        .asString()
        .startsWith("line 2: " + error)
        .doesNotContain("SECRET");
  }

  @Test
  void strictMakesWarningsErrors() {
    String text = "systemd:\n  units:\n  - name: a.service\n    enabeld: true\n";
    String warning = "line 4: systemd.units[0].enabeld is unknown";

    assertThat(Translation.of(text, false, false).errors()).isEmpty();
    assertThat(Translation.of(text, false, false).warnings())
        .singleElement()
        .asString()
        .startsWith(warning);
    assertThat(Translation.of(text, true, false).errors())
        .singleElement()
        .asString()
        .startsWith(warning);
  }

  @Test
  void brokenYamlIsRefusedWithItsLine() {
    assertThat(Translation.of("storage:\n  files:\n\t- a", false, false).errors().getFirst())
        .startsWith("line 3, column 1: this is not valid YAML");
  }

  @Test
  void theWorkAndTheAnswerAreBounded() {
    String laughs =
        "a: &a [x,x,x,x,x,x,x,x,x,x]\nb: &b [%s]\nc: &c [%s]\nd: [%s]"
            .formatted("*a,".repeat(20), "*b,".repeat(20), "*c,".repeat(20));
    String repeated = "a: &a " + "x".repeat(20_000) + "\nb: [" + "*a,".repeat(100) + "]";

    assertThat(Translation.of(laughs, false, false).errors().getFirst()).contains("aliases expand");
    assertThat(Translation.of(repeated, false, false).errors().getFirst()).contains("256 KiB");
    assertThat(Translation.of("[".repeat(30_000), false, false).errors().getFirst())
        .contains("limit");
    assertThat(
            Translation.of("storage: {files: [" + "a,".repeat(5000) + "]}", false, false).errors())
        .hasSize(10);
  }
}
