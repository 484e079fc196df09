package io.clusterapi.controlplane.bootstrap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec.File;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec.SecretFileSource;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import io.clusterapi.topology.template.GoTemplate;
import io.clusterapi.topology.template.TemplateFailure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The files of the user's spec with their content resolved. */
final class UserFiles {
  /** Planners render the files, so they get far less than the patches of a class. */
  private static final long MAX_WORK = 3_000_000;

  private static final int MAX_RENDERED_BYTES = 1 << 20;

  private UserFiles() {}

  /**
   * @param secrets content of a key of a Secret, if it exists
   * @param controlPlaneVersion for contents of format Template; empty when unknown
   */
  static List<BootstrapFile> of(
      List<File> files,
      Function<SecretFileSource, Optional<String>> secrets,
      String controlPlaneVersion) {
    List<BootstrapFile> resolved = new ArrayList<>();
    Budget budget = new Budget(MAX_WORK, "the files of one Machine");
    for (int i = 0; files != null && i < files.size(); i++) {
      File file = files.get(i);
      String field = "files[" + i + "]";
      String content = content(file, field, secrets);
      if ("Template".equals(file.contentFormat)) {
        content = render(content, field, file.contentFrom != null, controlPlaneVersion, budget);
      }
      String encoding = text(file.encoding);
      resolved.add(
          new BootstrapFile(
              file.path,
              text(file.owner),
              text(file.permissions),
              encoding,
              file.append,
              Boolean.TRUE.equals(file.defer),
              encoding.isEmpty() ? withFinalNewline(content) : content));
    }
    return resolved;
  }

  private static String content(
      File file, String field, Function<SecretFileSource, Optional<String>> secrets) {
    if (file.contentFrom == null || file.contentFrom.secret == null) {
      return text(file.content);
    }
    SecretFileSource source = file.contentFrom.secret;
    return secrets
        .apply(source)
        .orElseThrow(() ->
            new BootstrapException(
                field
                    + ".contentFrom.secret: Secret "
                    + source.name
                    + " with key "
                    + source.key
                    + " does not exist; create the Secret in the namespace of the KubeadmConfig"));
  }

  /** Go would write a placeholder for an absent value. No such file reaches a machine. */
  private static String render(
      String content, String field, boolean secret, String controlPlaneVersion, Budget budget) {
    ObjectNode variables = Mapper.json().createObjectNode();
    if (!controlPlaneVersion.isEmpty()) {
      variables.putObject("controlPlane").put("version", controlPlaneVersion);
    }
    String source = field + (secret ? ".contentFrom.secret: " : ".content: ");
    try {
      budget.spend(content.length());
      GoTemplate.Rendered rendered = GoTemplate.parsePlain(content).render(variables, budget);
      if (!rendered.absent().isEmpty()) {
        GoTemplate.AbsentValue absent = rendered.absent().getFirst();
        throw new TemplateFailure(
            absent.line(),
            absent.expression()
                + " has no value; the only variable that the template can use is .controlPlane.version");
      }
      if (rendered.text().getBytes(StandardCharsets.UTF_8).length > MAX_RENDERED_BYTES) {
        throw new BootstrapException(source + "the template produces more than 1 MiB; shorten it");
      }
      return rendered.text();
    } catch (TemplateFailure e) {
      // The problem quotes words of the template.
      throw new BootstrapException(
          "%sline %d: %s. Correct the template, or use contentFormat Raw"
              .formatted(
                  source, e.line(), secret ? "the template cannot be rendered" : e.getMessage()));
    } catch (LimitExceeded e) {
      throw new BootstrapException(source + e.getMessage());
    }
  }

  // Upstream's rendering ends every file with a line break. Without it two appends to one file
  // ("A=1", "B=2" to /etc/environment) would run together.
  private static String withFinalNewline(String content) {
    return content.isEmpty() || content.endsWith("\n") ? content : content + "\n";
  }

  private static String text(String value) {
    return value == null ? "" : value;
  }
}
