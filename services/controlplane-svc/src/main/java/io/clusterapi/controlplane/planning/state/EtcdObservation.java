package io.clusterapi.controlplane.planning.state;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * etcd's members as they were at one moment.
 *
 * @param key identifies the purpose and the Nodes of the observation; see {@code EtcdWatch.key}
 * @param since epoch milliseconds of the first observation for this key
 * @param observedAt epoch milliseconds
 * @param quorate a linearizable read succeeded
 * @param leader name of the leading member; empty when there is none
 * @param fragmented names of the members whose unused share has reached that of a schedule
 */
public record EtcdObservation(
    String key,
    long since,
    long observedAt,
    boolean quorate,
    String leader,
    List<Member> members,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> fragmented) {

  public EtcdObservation {
    fragmented = fragmented == null ? List.of() : List.copyOf(fragmented);
  }

  /** An observation that did not ask for sizes. */
  public EtcdObservation(
      String key,
      long since,
      long observedAt,
      boolean quorate,
      String leader,
      List<Member> members) {
    this(key, since, observedAt, quorate, leader, members, List.of());
  }

  /**
   * A member.
   *
   * @param name the name of its Node; empty if the member never started
   * @param alarms types of the alarms it raised
   * @param answers whether it answered a direct call and knew a leader; null if it was not asked
   */
  public record Member(
      String id, String name, boolean learner, List<String> alarms, Boolean answers) {

    /** A member that was not asked directly. */
    public Member(String id, String name, boolean learner, List<String> alarms) {
      this(id, name, learner, alarms, null);
    }

    /** Whether it was asked and gave no answer. */
    @JsonIgnore
    public boolean isSilent() {
      return Boolean.FALSE.equals(answers);
    }
  }

  /** Reads the result of {@code EtcdMembers.OBSERVE}. */
  public static EtcdObservation parse(String answer, String key, long since, long observedAt) {
    JsonNode result = readJson(answer);
    List<Member> members = new ArrayList<>();
    for (JsonNode member : result.path("members")) {
      List<String> alarms = new ArrayList<>();
      member.path("alarms").forEach(alarm -> alarms.add(alarm.asText()));
      members.add(
          new Member(
              member.path("id").asText(),
              member.path("name").asText(),
              member.path("learner").asBoolean(),
              alarms,
              member.has("answers") ? member.path("answers").asBoolean() : null));
    }

    List<String> fragmented = new ArrayList<>();
    result.path("fragmented").forEach(name -> fragmented.add(name.asText()));
    return new EtcdObservation(
        key,
        since,
        observedAt,
        result.path("quorate").asBoolean(),
        result.path("leader").asText(),
        List.copyOf(members),
        fragmented);
  }

  /** When etcd gave this answer, in epoch milliseconds. Its planner may get it much later. */
  public static Optional<Long> readTime(String answer) {
    return Optional.ofNullable(readJson(answer).get("at")).map(JsonNode::asLong);
  }

  private static JsonNode readJson(String answer) {
    try {
      return Mapper.json().readTree(answer);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the observation of etcd is not valid JSON", e);
    }
  }

  /** A copy that serves no purpose, so that etcd is observed again. */
  public EtcdObservation expired() {
    return new EtcdObservation("", since, observedAt, quorate, leader, members, fragmented);
  }

  @JsonIgnore
  public boolean isExpired() {
    return key.isEmpty();
  }

  /** Whether etcd refuses writes for lack of space. One member's alarm is enough. */
  @JsonIgnore
  public boolean isFull() {
    return members.stream().anyMatch(member -> member.alarms().contains("NOSPACE"));
  }

  /** A copy without a removed member. */
  public EtcdObservation without(String memberId) {
    return new EtcdObservation(
        key,
        since,
        observedAt,
        quorate,
        leader,
        members.stream().filter(member -> !member.id().equals(memberId)).toList());
  }

  public Optional<Member> member(String nodeName) {
    return members.stream().filter(member -> member.name().equals(nodeName)).findFirst();
  }
}
