package io.clusterapi.e2e.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.waiting.WordFlow.Slot;
import io.clusterapi.e2e.waiting.WordFlow.Word;
import io.clusterapi.workload.api.WorkloadException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/** Finds the reasons that the compiled services give to conditions, events and operations. */
final class GivenReasons {
  private static final Pattern MODULE = Pattern.compile("<module>((?:libs|services)/[^<]+)<");

  /** The places where a word becomes a reason. A number is a parameter, and 0 is the receiver. */
  private static final Pattern TARGETS =
      Pattern.compile(
          String.join(
              "|",
              "(Act|Condition|ReportedCondition)(\\$?Builder)?\\.(set|with)Reason#1",
              "Act\\.<init>#1",
              "(Note|Progress|OperationFailure|OperationState\\$Problem)\\.reason",
              "(RolloutWait|UpgradeSteps|\\w+Conditions?)\\.reason",
              "(ComponentHealth|NodeObservation\\$Condition|ZoneCheck\\$Problem)\\.reason",
              "(Installation|NamespaceDeletion)\\.reason",
              ".*\\.failureReason"));

  /** Here a True condition repeats its type as its reason. A type needs no entry. */
  private static final Set<String> TYPES =
      Set.of("InfraContract.condition#0", "Reasons.positive#0");

  private static final List<String> OF_WORKLOAD_CALLS =
      Stream.of(WorkloadException.Problem.values()).map(one -> "WorkloadCluster" + one).toList();

  /** The classes that put reasons together, and the reasons that exist only in this way. */
  private static final Map<String, List<String>> COMPOSED =
      Map.of(
          "Reasons", combine(List.of("Available", "Ready", "UpToDate"), "Unknown"),
          "ClusterConditions",
              combine(List.of("Remediating", "ScalingDown", "ScalingUp"), "Unknown"),
          "OlderStatus",
              combine(
                  List.of("ControlPlaneComponents", "EtcdCluster"),
                  "InspectionFailed",
                  "Unhealthy",
                  "Unknown"),
          "UpgradeReport",
              combine(List.of("MachineDeployments", "MachinePools"), "UpgradeDeferred"),
          "KubeSystem", OF_WORKLOAD_CALLS,
          "WorkloadNodes", OF_WORKLOAD_CALLS);

  private GivenReasons() {}

  /** Each reason, with the classes that give it. */
  static Map<String, Set<String>> find() throws IOException, AnalyzerException {
    Map<String, Set<String>> reasons = new TreeMap<>();
    for (Word word : findWords(readClasses())) {
      String owner = word.owner().substring(word.owner().lastIndexOf('/') + 1);
      List<String> texts =
          word.text().equals(WordFlow.COMPOSED) ? COMPOSED.get(owner) : List.of(word.text());
      assertThat(texts)
          .as("%s puts a reason together: use whole words, or list them in GivenReasons", owner)
          .isNotNull();
      texts.forEach(text -> reasons.computeIfAbsent(text, _ -> new TreeSet<>()).add(owner));
    }
    reasons.remove("");
    return reasons;
  }

  private static Set<Word> findWords(Map<String, ClassNode> classes) throws AnalyzerException {
    Set<Word> words =
        new WordFlow(classes)
            .findWords(GivenReasons::holdsReason, slot -> TYPES.contains(slot.toString()));
    for (ClassNode type : classes.values()) {
      if (type.interfaces.contains("io/clusterapi/planning/Reason")) {
        type.fields.stream()
            .filter(field -> (field.access & Opcodes.ACC_ENUM) != 0)
            .forEach(constant -> words.add(new Word(constant.name, type.name)));
      }
    }
    return words;
  }

  private static boolean holdsReason(Slot slot) {
    return TARGETS.matcher(slot.toString()).matches()
        || (slot.owner().endsWith("/events/Condition") && slot.toString().endsWith("<init>#3"));
  }

  private static List<String> combine(List<String> starts, String... ends) {
    return starts.stream().flatMap(start -> Stream.of(ends).map(start::concat)).toList();
  }

  private static Map<String, ClassNode> readClasses() throws IOException {
    Map<String, ClassNode> classes = new HashMap<>();
    Matcher modules = MODULE.matcher(Files.readString(Settings.root().resolve("pom.xml")));
    while (modules.find()) {
      try (Stream<Path> files =
          Files.walk(Settings.root().resolve(modules.group(1) + "/target/classes"))) {
        for (Path file : files.filter(any -> any.toString().endsWith(".class")).toList()) {
          ClassNode type = new ClassNode();
          new ClassReader(Files.readAllBytes(file))
              .accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
          classes.put(type.name, type);
        }
      }
    }
    return classes;
  }
}
