package io.clusterapi.model.admission;

import static io.clusterapi.model.admission.Objects.refusals;
import static io.clusterapi.model.admission.Objects.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.Yaml;
import io.clusterapi.model.schema.SchemaSample;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value that a refusal advises is admitted. The tests take it from the refusal's own words. */
class RemedyValuesTest {
  private static final String WRONG = "?! no";
  private static final Pattern EXAMPLES =
      Pattern.compile(
          "(such as|for example|supported values:) (.*?)(\\)?$|, (of at|or in) |; |\\. )");

  /** An example shows the form of a name, a range or a time. These rules ask for more than that. */
  private static final Pattern FURTHER_RULE =
      Pattern.compile(
          "names would collide|must be later than|together with dhcp4|within the virtual network"
              + "|expected an IPv4 range|must be a /64|AWS chooses the range"
              + "|not supported: use nodeStartupTimeoutSeconds");

  private final List<String> faults = new ArrayList<>();
  private final Set<String> advice = new TreeSet<>();
  private final Set<String> tried = new HashSet<>();
  private int fields;
  private int values;

  /** Writes a wrong text into each field of each kind. A new field needs no entry here. */
  @Test
  void eachExampleAndEachSupportedValueIsAdmittedInItsField() {
    for (ObjectNode valid : Objects.all()) {
      Kind kind = Objects.kind(valid);
      JsonNode schema = Schemas.of(kind).document();
      visit(valid, valid, schema, SchemaSample.of(kind, _ -> true), "spec", "spec");
    }
    System.out.printf(
        "%d texts of advice in %d fields, %d values: %d faults%n",
        advice.size(), fields, values, faults.size());
    faults.forEach(System.out::println);

    assertThat(faults).isEmpty();
    assertThat(fields).isGreaterThan(100);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          AWSMachinePool       | spec.awsLaunchTemplate.ami.eksLookupType | AmazonLinux | use (\\w+) |
          AWSMachine           | spec.ami.eksLookupType | AmazonLinux | use (\\w+) |
          AWSMachine           | spec.instanceMetadataOptions.instanceMetadataTags | enabled | set it to (\\w+) |
          AzureClusterIdentity | spec.type | UserAssignedIdentityCredential | use (\\w+) |
          AzureClusterIdentity | spec.type | UserAssignedIdentityCredential | or (\\w+) |
          KubeadmConfig        | spec.ignition | {containerLinuxConfig: {strict: true}} | requires format: (\\w+) | spec.format
          AWSCluster           | spec.controlPlaneLoadBalancer | {loadBalancerType: classic, additionalListeners: [{port: 80}]} | needs loadBalancerType (\\w+) | spec.controlPlaneLoadBalancer.loadBalancerType
          AWSCluster           | spec.controlPlaneLoadBalancer.loadBalancerType | alb | set it to (\\w+) |
          AWSCluster           | spec.network.vpc.availabilityZoneSelection | Random | use (\\w+) |
          AWSCluster           | spec.network.vpc.subnetSchema | PreferPublic | use (\\w+) |
          AzureMachinePool     | spec.orchestrationMode | Flexible | use (\\w+) |
          AzureMachinePool     | spec.strategy.rollingUpdate.deletePolicy | Newest | use (\\w+) |
          AWSManagedControlPlane | spec.endpointAccess | {public: false, private: false} | set one to (\\w+) | spec.endpointAccess.public
          MachineHealthCheck   | spec.checks.unhealthyMachineConditions | [{type: Ready, status: "False", timeoutSeconds: 60}] | such as (\\w+) | spec.checks.unhealthyMachineConditions[0].type
          """)
  void aValueThatIsAdvisedInsteadOfAnotherIsAdmitted(
      String kind, String path, String refused, String remedy, String remedyPath) {
    ObjectNode object = with(kind, path, refused);
    Matcher advised = Pattern.compile(remedy).matcher(String.join("\n", refusals(object)));
    assertThat(advised.find()).as("advice in %s", refusals(object)).isTrue();

    String place = Optional.ofNullable(remedyPath).orElse(path);
    String holder = place.substring(0, place.lastIndexOf('.'));
    ((ObjectNode) object.at("/" + holder.replaceAll("[.\\[]", "/").replace("]", "")))
        .set(
            place.substring(holder.length() + 1),
            Yaml.tree("{value: " + advised.group(1) + "}").get("value"));

    assertThat(refusals(object)).isEmpty();
  }

  /** Tries a field of {@code holder} and all below it, and leaves the object as it was. */
  private void visit(
      ObjectNode object,
      ObjectNode holder,
      JsonNode of,
      JsonNode samples,
      String name,
      String path) {
    JsonNode schema = of.path("properties").path(name);
    JsonNode sample = samples.path(name);
    JsonNode before = holder.get(name);
    JsonNode value = before == null || before.isEmpty() ? null : before.deepCopy();
    Consumer<JsonNode> write = next -> holder.set(name, next);
    if (schema.has("items")) {
      schema = schema.path("items");
      sample = sample.path(0);
      value = value == null ? null : value.get(0);
      path += "[0]";
      write = next -> holder.putArray(name).add(next);
    }
    if (sample.isTextual()) {
      tryAdvice(object, path, write);
    } else if (sample.isObject()) {
      ObjectNode inner = value instanceof ObjectNode there ? there : required(schema, sample);
      write.accept(inner);
      for (var field : schema.path("properties").properties()) {
        visit(object, inner, schema, sample, field.getKey(), path + "." + field.getKey());
      }
    }
    if (before == null) {
      holder.remove(name);
    } else {
      holder.set(name, before);
    }
  }

  private static ObjectNode required(JsonNode schema, JsonNode sample) {
    ObjectNode object = ((ObjectNode) sample).objectNode();
    for (JsonNode field : schema.path("required")) {
      JsonNode value = sample.path(field.asText());
      object.set(
          field.asText(),
          value.isObject()
              ? required(schema.path("properties").path(field.asText()), value)
              : value.deepCopy());
    }
    return object;
  }

  private void tryAdvice(ObjectNode object, String path, Consumer<JsonNode> write) {
    String kind = object.path("kind").asText();
    // A template has the fields and the rules of its kind.
    if (!tried.add(kind.replace("Template", "") + path.replace("spec.template.spec", "spec"))) {
      return;
    }
    write.accept(object.textNode(WRONG));
    for (String refusal : refusalsAt(object, path)) {
      Matcher examples = EXAMPLES.matcher(refusal);
      if (!examples.find()) {
        continue;
      }
      fields++;
      advice.add(examples.group());
      for (String example : examples.group(2).split(", | or ")) {
        values++;
        String text = example.replace("\"", "");
        boolean number = example.matches("\\d+");
        write.accept(number ? object.numberNode(Integer.parseInt(text)) : object.textNode(text));
        refusalsAt(object, path).stream()
            .filter(again ->
                examples.group(1).startsWith("supported") || !FURTHER_RULE.matcher(again).find())
            .forEach(
                again -> faults.add("%s: %s is advised, but %s".formatted(kind, example, again)));
      }
    }
  }

  private static List<String> refusalsAt(ObjectNode object, String path) {
    return refusals(object.deepCopy()).stream()
        .filter(line -> line.startsWith(path + ": "))
        .toList();
  }
}
