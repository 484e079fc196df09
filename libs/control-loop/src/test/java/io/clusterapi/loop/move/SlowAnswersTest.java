package io.clusterapi.loop.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlowAnswersTest {
  @Test
  void aRepeatedQuestionGetsTheAnswerOfTheFirst() {
    List<Runnable> work = new ArrayList<>();
    SlowAnswers<String> answers = new SlowAnswers<>(work::add, Duration.ZERO);

    assertThat(answers.ask("q", () -> "first")).isEmpty();
    assertThat(answers.ask("q", () -> "second")).isEmpty();
    assertThat(work).hasSize(1);
    work.getFirst().run();

    assertThat(answers.ask("q", () -> "third")).contains("first");
    assertThat(answers.ask("q", () -> "anew")).isEmpty();
  }
}
