package io.clusterapi.controlplane.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.model.bootstrap.KubeadmConfigSpec.File;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserFilesTest {
  /** The results are those of Go's text/template. */
  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      textBlock =
          """
          a {{- /* why */ -}} b => ab
          {{ with .controlPlane }}{{ slice .version 1 5 }}{{ end }} => 1.35
          {{ if ge .controlPlane.version "v1.36" }}new{{ else }}old{{ end }} => old
          {{ range $k, $v := .controlPlane }}{{ printf "%s=%q" $k $v }}{{ end }} => version="v1.35.3"
          {{ define "v" }}{{ len . }}{{ end }}{{ template "v" .controlPlane.version }} => 7
          {{ "{{ ds.meta_data.hostname }}" }} => {{ ds.meta_data.hostname }}
          {{ or .absent "none" }} => none
          {{ html `<a b="c">&'` 1 2 }} => &lt;a b=&#34;c&#34;&gt;&amp;&#39;1 2
          {{ js "a='é'\\n" }} => a\\u003D\\'é\\'\\u000A
          {{ urlquery "a b" "/" }} => a+b%2F
          """)
  void aTemplateHasTheLanguageOfGo(String template, String result) {
    assertThat(render(template)).isEqualTo(result + "\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {{ upper "a" }} | there is no function upper
          {{ .controlplane.version }} | .controlplane.version has no value
          {{ range 100000000 }}{{ end }} | 3 million units of work for the files of one Machine
          """)
  void aBadTemplateIsRefusedWithItsLine(String template, String problem) {
    assertThatThrownBy(() -> render("\n" + template))
        .isInstanceOf(BootstrapException.class)
        .hasMessageStartingWith("files[0].content: line 2: ")
        .hasMessageContaining(problem);
  }

  @Test
  void aFileHasAtMostOneMebibyte() {
    assertThatThrownBy(() -> render("{{ range 1025 }}" + "a".repeat(1024) + "{{ end }}"))
        .hasMessageContaining("more than 1 MiB");
  }

  @Test
  void aRefusalQuotesNothingOfASecret() {
    List<File> files =
        Specs.spec(
                "files: [{path: /a, contentFormat: Template, contentFrom: {secret: {name: s, key: k}}}]")
            .files;

    assertThatThrownBy(() -> UserFiles.of(files, _ -> Optional.of("{{hunter2}}"), "v1.35.3"))
        .hasMessageStartingWith("files[0].contentFrom.secret: line 1: ")
        .hasMessageNotContaining("hunter2")
        .hasNoCause();
  }

  private static String render(String template) {
    File file = new File();
    file.path = "/a";
    file.contentFormat = "Template";
    file.content = template;
    return UserFiles.of(List.of(file), _ -> Optional.empty(), "v1.35.3").getFirst().content();
  }
}
