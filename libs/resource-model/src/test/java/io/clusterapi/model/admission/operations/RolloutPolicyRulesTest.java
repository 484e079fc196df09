package io.clusterapi.model.admission.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.schema.FieldError;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutPolicyRulesTest {
  private static final String POLICY =
      """
      {"metadata":{"annotations":{"operations.clusterapi.io/paused":"true",
         "operations.clusterapi.io/skip":"shop, tenant/web=x7","operations.clusterapi.io/release-now":"db=k2"}},
       "spec":{"maxMachineAge":"30d","images":{"pin":true,"skip":["ubuntu-7"]},
         "progressDeadline":"2h","gates":[{"type":"Available"},{"type":"Own"}],"stages":[
         {"name":"canary","clusterSelector":{"matchLabels":{"ring":"a"}},"maxConcurrent":500,"soak":"24h"},
         {"name":"rest","clusterSelector":{},"maxConcurrent":"10%"}]}}
      """;

  @ParameterizedTest
  @CsvSource({
    "rest,canary,stages[1].name",
    "500,501,stages[0].maxConcurrent",
    "10%,0%,stages[1].maxConcurrent",
    "24h,1w,stages[0].soak",
    "2h,1s,progressDeadline",
    "Own,Available,gates[1].type",
    "matchLabels,none,stages[0].clusterSelector",
    "\"true\",\"yes\",paused]",
    "30d,30m,maxMachineAge",
    "30d,1month,maxMachineAge",
    "pin\":true,pin\":false,images.skip",
    "ubuntu-7,ami-0123456789abcdef0,images.skip[0]",
    "ubuntu-7,ubuntu-*,images.skip[0]",
    "shop,a/b/c,skip]",
    "db=k2,db,release-now]"
  })
  void aRefusalNamesItsField(String good, String bad, String field) throws Exception {
    Problems problems = new Problems();

    new RolloutPolicyRules()
        .validate(
            (ObjectNode) Mapper.json().readTree(POLICY.replace(good, bad)),
            Optional.empty(),
            problems);

    assertThat(problems.errors())
        .extracting(FieldError::path)
        .singleElement()
        .asString()
        .endsWith(field);
  }
}
