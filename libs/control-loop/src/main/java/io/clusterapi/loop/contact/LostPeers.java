package io.clusterapi.loop.contact;

import io.clusterapi.failure.Contact;
import io.clusterapi.failure.HealthIndicator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * Tells a cut of this process from an outage of its peer. The process is cut off when its probe
 * fails, another process then reaches the peer, and its next probe fails too. Without that last
 * probe, the end of each outage would look like a cut.
 *
 * <p>One thread calls {@link #round}. Any thread may call the other methods.
 */
final class LostPeers {
  private static final String QUESTION = "who reaches ";
  private static final String ANSWER = "I reach ";

  /** The restart of a peer takes fewer rounds. */
  static final int ROUNDS_UNTIL_TROUBLE = 3;

  /** A cut counts for this many rounds without an answer, since a busy process answers late. */
  static final int ROUNDS_OF_A_CUT = 5;

  /**
   * @param failures probes in a row
   * @param cutFor the rounds for which it still counts as a cut
   */
  private record Loss(int failures, int cutFor) {}

  private final List<Contact> contacts;
  private final Consumer<String> others;
  private final Map<String, Loss> lost = new ConcurrentSkipListMap<>();
  private final Set<String> questions = ConcurrentHashMap.newKeySet();
  private final Set<String> answers = ConcurrentHashMap.newKeySet();

  /**
   * @param others sends a message to all processes of the service; it may get lost
   */
  LostPeers(List<Contact> contacts, Consumer<String> others) {
    this.contacts = contacts;
    this.others = others;
  }

  /** Takes a message of any process of the service, also of this one. */
  void hear(String message) {
    if (message.startsWith(QUESTION)) {
      questions.add(message.substring(QUESTION.length()));
    } else if (message.startsWith(ANSWER) && lost.containsKey(message.substring(ANSWER.length()))) {
      answers.add(message.substring(ANSWER.length()));
    }
  }

  /**
   * Probes the peers in doubt, and answers the questions of the other processes. Blocks.
   *
   * @return a peer that another process has reached since the last round, and this one has not
   */
  Optional<String> round() {
    Set<String> peers = new TreeSet<>(cuts());
    contacts.forEach(contact -> peers.addAll(contact.doubts()));
    lost.keySet().retainAll(peers);
    answers.retainAll(lost.keySet());
    Optional<String> cut = Optional.empty();
    for (String peer : peers) {
      if (probe(peer)) {
        cut = Optional.of(peer);
      }
    }
    answerQuestions();
    return cut;
  }

  /** Whether only this process lacks one of its peers. */
  boolean isCutOff() {
    return !cuts().isEmpty();
  }

  Optional<HealthIndicator.Trouble> trouble() {
    return lost.entrySet().stream()
        .flatMap(entry -> trouble(entry.getKey(), entry.getValue()).stream())
        .findFirst();
  }

  private Optional<HealthIndicator.Trouble> trouble(String peer, Loss loss) {
    return loss.cutFor() > 0 || loss.failures() >= ROUNDS_UNTIL_TROUBLE
        ? findContact(peer).flatMap(contact -> contact.trouble(peer, loss.cutFor() > 0))
        : Optional.empty();
  }

  /** Answers whether the probe has shown a cut. */
  private boolean probe(String peer) {
    boolean reachedByAnother = answers.remove(peer);
    if (reaches(peer)) {
      lost.remove(peer);
      return false;
    }
    Loss before = lost.getOrDefault(peer, new Loss(0, 0));
    int cutFor = reachedByAnother ? ROUNDS_OF_A_CUT : Math.max(0, before.cutFor() - 1);
    lost.put(peer, new Loss(before.failures() + 1, cutFor));
    others.accept(QUESTION + peer);
    return reachedByAnother;
  }

  /** A process in trouble offers no help. Otherwise two would pass the work back and forth. */
  private void answerQuestions() {
    for (String peer : new TreeSet<>(questions)) {
      questions.remove(peer);
      if (!lost.containsKey(peer) && trouble().isEmpty() && reaches(peer)) {
        others.accept(ANSWER + peer);
      }
    }
  }

  private List<String> cuts() {
    return lost.entrySet().stream()
        .filter(entry -> entry.getValue().cutFor() > 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean reaches(String peer) {
    return findContact(peer).filter(contact -> contact.reaches(peer)).isPresent();
  }

  /** Empty for a peer that only a newer build knows. */
  private Optional<Contact> findContact(String peer) {
    return contacts.stream().filter(contact -> contact.knows(peer)).findFirst();
  }
}
