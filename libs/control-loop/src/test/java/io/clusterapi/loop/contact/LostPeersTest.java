package io.clusterapi.loop.contact;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.failure.Contact;
import io.clusterapi.failure.HealthIndicator;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LostPeersTest {
  private static final String KAFKA = "Kafka";
  private static final String SERVICE = "a service";

  private final List<Member> all = new ArrayList<>();
  private final List<String> messages = new ArrayList<>();
  private final Member leader = new Member();
  private final Member standby = new Member();

  @Test
  void processesThatGetAnswersProbeNothingAndSayNothing() {
    play(10);

    assertThat(leader.probes + standby.probes).isZero();
    assertThat(messages).isEmpty();
  }

  @Test
  void aProcessIsCutOffWhenAnotherReachesItsPeerBetweenTwoOfItsFailures() {
    leader.lose(KAFKA);

    assertThat(leader.peers.round()).isEmpty();
    standby.peers.round();

    assertThat(leader.peers.round()).contains(KAFKA);
    assertThat(leader.peers.trouble().orElseThrow().text()).isEqualTo("alone");
    assertThat(standby.peers.isCutOff()).isFalse();
  }

  @Test
  void anOutageForAllIsATroubleButNoCutAlsoAtItsEnd() {
    leader.lose(KAFKA);
    standby.unreachable.add(KAFKA);
    play(LostPeers.ROUNDS_UNTIL_TROUBLE - 1);
    assertThat(leader.peers.trouble()).isEmpty();
    assertThat(leader.peers.round()).isEmpty();
    assertThat(leader.peers.trouble().orElseThrow().text()).isEqualTo("for all");

    all.forEach(member -> member.unreachable.clear());
    standby.peers.round();

    assertThat(messages).last().isEqualTo("I reach Kafka");
    assertThat(leader.peers.round()).isEmpty();
    assertThat(leader.peers.trouble()).isEmpty();
  }

  @Test
  void anAnswerFromBeforeTheLossProvesNothing() {
    leader.peers.hear("I reach Kafka");
    leader.lose(KAFKA);

    assertThat(leader.peers.round()).isEmpty();
  }

  @Test
  void aProcessThatStandsAsideProbesUntilItReachesItsPeerThoughItHasNoWork() {
    leader.lose(SERVICE);
    play(2);
    leader.doubts.clear();
    play(3 * LostPeers.ROUNDS_OF_A_CUT);
    assertThat(leader.peers.isCutOff()).isTrue();

    leader.unreachable.clear();
    play(1);

    assertThat(leader.peers.isCutOff()).isFalse();
  }

  @Test
  void aProcessTakesItsWorkBackWhenNobodyElseAnswersAnyMore() {
    leader.lose(SERVICE);
    play(2);
    all.remove(standby);

    play(LostPeers.ROUNDS_OF_A_CUT);
    assertThat(leader.peers.isCutOff()).isTrue();
    play(1);
    assertThat(leader.peers.isCutOff()).isFalse();
  }

  @Test
  void aProcessInTroubleOffersNoHelp() {
    standby.lose(KAFKA);
    play(2);

    leader.lose(SERVICE);
    play(10);

    assertThat(leader.peers.isCutOff()).isFalse();
  }

  @Test
  void aQuestionOfANewerBuildGetsNoAnswer() {
    standby.peers.hear("who reaches something new");

    play(1);

    assertThat(messages).isEmpty();
  }

  private void play(int rounds) {
    for (int round = 0; round < rounds; round++) {
      all.forEach(member -> member.peers.round());
    }
  }

  private void tellAll(String message) {
    messages.add(message);
    all.forEach(member -> member.peers.hear(message));
  }

  /** A process of the service. */
  private final class Member implements Contact {
    final Set<String> doubts = new HashSet<>();
    final Set<String> unreachable = new HashSet<>();
    final LostPeers peers = new LostPeers(List.of(this), LostPeersTest.this::tellAll);
    int probes;

    Member() {
      all.add(this);
    }

    void lose(String peer) {
      doubts.add(peer);
      unreachable.add(peer);
    }

    @Override
    public boolean knows(String peer) {
      return peer.equals(KAFKA) || peer.equals(SERVICE);
    }

    @Override
    public Set<String> doubts() {
      return doubts;
    }

    @Override
    public boolean reaches(String peer) {
      probes++;
      return !unreachable.contains(peer);
    }

    @Override
    public Optional<HealthIndicator.Trouble> trouble(String peer, boolean alone) {
      return Optional.of(new HealthIndicator.Trouble(peer, alone ? "alone" : "for all"));
    }
  }
}
