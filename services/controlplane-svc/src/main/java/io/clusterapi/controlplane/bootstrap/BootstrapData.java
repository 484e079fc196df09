package io.clusterapi.controlplane.bootstrap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.kubeadm.RemovedOptions;
import io.clusterapi.model.bootstrap.JoinConfiguration;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec.SecretFileSource;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Renders the user data of a machine from its KubeadmConfig and its Cluster. */
public final class BootstrapData {
  private static final String CLOUD_CONFIG = "cloud-config";
  private static final String IGNITION = "ignition";
  private static final String INIT_FILE = "/run/kubeadm/kubeadm.yaml";
  private static final String JOIN_FILE = "/run/kubeadm/kubeadm-join-config.yaml";
  private static final String KUBEADM_PERMISSIONS = "0640";

  /**
   * The inputs of one machine's data.
   *
   * @param kubernetesVersion of the machine, as in {@code v1.31.2}
   * @param controlPlaneVersion for the user's template files; empty when unknown
   * @param secrets text of a key of a Secret in the config's namespace, by name and key
   */
  public record Input(
      KubeadmConfigSpec spec,
      ClusterSummary cluster,
      String kubernetesVersion,
      String controlPlaneVersion,
      ClusterCertificates certificates,
      BiFunction<String, String, Optional<String>> secrets) {}

  private BootstrapData() {}

  /** Value of the bootstrap Secret's key {@code format}. */
  public static String format(KubeadmConfigSpec spec) {
    return IGNITION.equals(spec.format) ? IGNITION : CLOUD_CONFIG;
  }

  /**
   * Renders the data of the machine that creates the control plane.
   *
   * @throws BootstrapException naming the field that is missing or cannot be expressed
   */
  public static String init(Input input) {
    return init(input, Optional.empty());
  }

  /** As {@link #init(Input)}, for a control plane that may start from a snapshot. */
  public static String init(Input input, Optional<RestoreScript> restore) {
    if (input.spec().initConfiguration != null) {
      InTreeCloudProviders.check(
          "initConfiguration",
          input.spec().initConfiguration.nodeRegistration,
          input.kubernetesVersion());
    }
    rejectRemovedOptions(input, use -> !use.isOfJoiningKubelet());
    ObjectNode cluster =
        KubeadmClusterConfiguration.tree(
            input.spec().clusterConfiguration,
            input.spec().initConfiguration,
            input.cluster(),
            input.kubernetesVersion());
    ObjectNode init =
        KubeadmNodeConfiguration.init(input.spec().initConfiguration, input.kubernetesVersion());
    List<BootstrapFile> files =
        new ArrayList<>(PkiFiles.of(input.spec().clusterConfiguration, input.certificates()));
    files.addAll(userFiles(input));
    AuthorityBundle.of(input)
        .ifPresent(bundle -> {
          files.add(bundle.signerFile());
          bundle.adaptInit(cluster);
        });
    if (restore.isPresent()) {
      files.add(restore.get().file());
      RestoreScript.adapt(init, cluster);
    }
    String path = configurationPath(input, INIT_FILE);
    String command = kubeadm("init", path, input);
    if (restore.isPresent()) {
      // After a failed restore, kubeadm would start an empty cluster that the workers trust.
      command = onlyAfter(List.of("sh " + RestoreScript.PATH + " " + path), command, input);
    }
    return render(input, files, path, command, cluster, init);
  }

  /** Renders the data of a machine that joins the control plane. */
  public static String joinControlPlane(Input input, Discovery discovery) {
    JoinConfiguration spec = input.spec().joinConfiguration;
    JsonNode join =
        KubeadmNodeConfiguration.joinControlPlane(
            spec, input.cluster(), discovery, input.kubernetesVersion());
    List<BootstrapFile> files =
        new ArrayList<>(PkiFiles.of(input.spec().clusterConfiguration, input.certificates()));
    return join(input, files, join, AuthorityBundle.of(input));
  }

  /** Renders the data of a worker. */
  public static String joinWorker(Input input, Discovery discovery) {
    JsonNode join =
        KubeadmNodeConfiguration.joinWorker(
            input.spec().joinConfiguration, input.cluster(), discovery, input.kubernetesVersion());
    return join(input, new ArrayList<>(), join, Optional.empty());
  }

  private static String join(
      Input input, List<BootstrapFile> files, JsonNode join, Optional<AuthorityBundle> bundle) {
    rejectRemovedOptions(input, RemovedOptions.Use::isOfJoiningKubelet);
    if (input.spec().joinConfiguration != null) {
      InTreeCloudProviders.check(
          "joinConfiguration",
          input.spec().joinConfiguration.nodeRegistration,
          input.kubernetesVersion());
    }
    files.addAll(userFiles(input));
    String clusterCa =
        input
            .certificates()
            .get(CertificatePurpose.CLUSTER_CA)
            .map(c -> c.certificate())
            .orElse("");
    DiscoveryKubeconfig.of(input.spec().joinConfiguration, input.cluster(), clusterCa)
        .ifPresent(files::add);
    String path = configurationPath(input, JOIN_FILE);
    String command = kubeadm("join", path, input);
    if (bundle.isPresent()) {
      files.add(bundle.get().signerFile());
      files.add(bundle.get().script());
      command =
          onlyAfter(
              AuthorityBundle.prepare(join, phase -> kubeadm(phase, path, input)),
              command + AuthorityBundle.skipOption(join),
              input);
    }
    return render(input, files, path, command, join);
  }

  private static boolean isIgnition(Input input) {
    return format(input.spec()).equals(IGNITION);
  }

  /**
   * @param cloudInitFile where cloud-init puts kubeadm's configuration
   */
  private static String configurationPath(Input input, String cloudInitFile) {
    return isIgnition(input) ? IgnitionConfig.KUBEADM_FILE : cloudInitFile;
  }

  private static String kubeadm(String verb, String path, Input input) {
    return "kubeadm "
        + verb
        + " --config "
        + path
        + (input.spec().verbosity == null ? "" : " --v " + input.spec().verbosity);
  }

  /** Ignition's script ends at a failed line, but not at a failure before "&&". */
  private static String onlyAfter(List<String> first, String command, Input input) {
    String then = isIgnition(input) ? "\n" : " && ";
    return String.join(then, first) + then + command;
  }

  private static String render(
      Input input,
      List<BootstrapFile> files,
      String path,
      String command,
      JsonNode... configuration) {
    KubeadmConfigSpec spec = input.spec();
    if (isIgnition(input)) {
      files.add(BootstrapFile.ofRoot(path, "0600", YamlText.documents(configuration)));
      return IgnitionConfig.render(spec, files, command, users(input));
    }
    files.add(kubeadmFile(path, configuration));
    return CloudConfig.render(spec, files, command, users(input));
  }

  private static BootstrapFile kubeadmFile(String path, JsonNode... trees) {
    JsonNode[] readable = new JsonNode[trees.length];
    for (int i = 0; i < trees.length; i++) {
      readable[i] = quotesThatSurviveYaml(trees[i]);
    }
    return BootstrapFile.ofRoot(path, KUBEADM_PERMISSIONS, YamlText.documents(readable));
  }

  private static List<BootstrapFile> userFiles(Input input) {
    return UserFiles.of(
        input.spec().files,
        (SecretFileSource source) -> input.secrets().apply(source.name, source.key),
        input.controlPlaneVersion());
  }

  private static List<User> users(Input input) {
    List<User> resolved = new ArrayList<>();
    List<User> users = input.spec().users == null ? List.of() : input.spec().users;
    for (int i = 0; i < users.size(); i++) {
      User user = users.get(i);
      if (user.passwdFrom == null || user.passwdFrom.secret == null) {
        resolved.add(user);
        continue;
      }
      String field = "users[" + i + "].passwdFrom.secret";
      var source = user.passwdFrom.secret;
      String password =
          input
              .secrets()
              .apply(source.name, source.key)
              .orElseThrow(() ->
                  new BootstrapException(
                      field
                          + ": Secret "
                          + source.name
                          + " with key "
                          + source.key
                          + " does not exist; create the Secret in the namespace of the KubeadmConfig"));
      resolved.add(withPassword(user, password));
    }
    return resolved;
  }

  private static User withPassword(User user, String password) {
    User copy = new User();
    copy.name = user.name;
    copy.gecos = user.gecos;
    copy.groups = user.groups;
    copy.homeDir = user.homeDir;
    copy.inactive = user.inactive;
    copy.shell = user.shell;
    copy.passwd = password;
    copy.primaryGroup = user.primaryGroup;
    copy.lockPassword = user.lockPassword;
    copy.sudo = user.sudo;
    copy.sshAuthorizedKeys = user.sshAuthorizedKeys;
    return copy;
  }

  private static JsonNode quotesThatSurviveYaml(JsonNode value) {
    JsonNodeFactory values = JsonNodeFactory.instance;
    if (value.isObject()) {
      ObjectNode copy = values.objectNode();
      value.properties().forEach(e -> copy.set(e.getKey(), quotesThatSurviveYaml(e.getValue())));
      return copy;
    }
    if (value.isArray()) {
      ArrayNode copy = values.arrayNode();
      value.forEach(item -> copy.add(quotesThatSurviveYaml(item)));
      return copy;
    }
    return value.isTextual() ? values.textNode(Jinja.quotesThatSurviveYaml(value.asText())) : value;
  }

  private static void rejectRemovedOptions(Input input, Predicate<RemovedOptions.Use> applies) {
    for (RemovedOptions.Use use :
        RemovedOptions.find(Mapper.valueToTree(input.spec()), input.kubernetesVersion())) {
      if (applies.test(use)) {
        throw new BootstrapException(use.field() + ": " + use.message());
      }
    }
  }
}
