package io.clusterapi.provider.part;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RemovedTagsTest {
  private static final PartOutcome READY = PartOutcome.ready("id-1", Map.of());

  private final PartState made = update(PartState.absent(spec("a", "b")), "a", "b").made(READY, 1);

  @Test
  void aKeyThatLeavesIsRememberedUntilAnOperationSucceeds() throws JsonProcessingException {
    PartState updating = update(made, "a");

    String stored = Mapper.json().writeValueAsString(updating);
    assertThat(Mapper.json().readValue(stored, PartState.class).removedTags()).containsExactly("b");
    assertThat(Mapper.json().writeValueAsString(updating.made(READY, 2)))
        .doesNotContain("removedTags");
  }

  @Test
  void theKeysOfAnUpdateThatFailedHalfwayAreRememberedToo() {
    PartState refused = update(made, "a", "c").updateRefused("Denied", "denied", 2, 3);

    assertThat(update(refused, "a").removedTags()).containsExactly("b", "c");
  }

  @Test
  void anInterruptedUpdateForgetsNoKeyAndAKeyThatReturnsIsNotRemoved() {
    PartState interrupted = update(made, "c").interrupted();

    assertThat(update(interrupted, "b").removedTags()).containsExactlyInAnyOrder("a", "c");
  }

  @Test
  void aPartThatWasNeverTriedHasNothingToRemove() {
    assertThat(update(PartState.absent(spec("a")), "b").removedTags()).isEmpty();
  }

  @Test
  void failingUpdatesKeepTheAppliedKeysWithinABound() {
    PartState part = made;
    for (int i = 0; i < 2 * RemovedTags.MOST; i++) {
      part = update(part, "key-" + i).updateRefused("Denied", "denied", 2, 3);
    }

    assertThat(part.removedTags()).hasSize(RemovedTags.MOST).contains("a", "b");
  }

  private static PartState update(PartState part, String... keys) {
    String parameters = spec(keys).parameters();
    return part.exists()
        ? part.updating("operation", parameters, Map.of())
        : part.begun("operation", parameters, Map.of());
  }

  private static PartSpec spec(String... keys) {
    Map<String, String> tags =
        Arrays.stream(keys).collect(Collectors.toMap(key -> key, _ -> "value"));
    return PartSpec.of("part", "Kind", Map.of("tags", tags));
  }

  @Test
  void theValuesThatLeaveADocumentAreRemovedFromTheResource() throws JsonProcessingException {
    String before =
        "{'body':{'table':{'id':'/a/b'},'rules':[{'name':'Web','port':80},{'name':'ssh','from':['x','y']}]}}";
    String after = "{'body':{'rules':[{'name':'ssh','from':['x']}]}}";
    String found =
        "{'table':{'id':'/A/b'},'rules':[{'name':'web'},{'name':'ssh','from':['x','y','z']},{'name':'theirs'}]}";

    List<String> removed =
        RemovedTags.after(List.of(), json(before).toString(), json(after).toString());

    assertThat(removed).containsExactly("/table/id", "/rules/web", "/rules/ssh/from/y");
    assertThat(DocumentPaths.without(json(found), removed))
        .isEqualTo(json("{'rules':[{'name':'ssh','from':['x','z']},{'name':'theirs'}]}"));
  }

  private static ObjectNode json(String text) throws JsonProcessingException {
    return (ObjectNode) Mapper.json().readTree(text.replace('\'', '"'));
  }
}
