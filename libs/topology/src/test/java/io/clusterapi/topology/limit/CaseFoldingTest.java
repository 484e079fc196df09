package io.clusterapi.topology.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The library ends when it ignores the case of any character. RE2/J before 1.9 did not. */
@Timeout(value = 15, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CaseFoldingTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "(?i)[\\x{80}-\\x{FFFF}]",
        "(?i)\u1c80",
        "(?si:a(b\\x{0001c88}))",
        "(?i)(?-i:a)[^a\u1c00-\u1d00]",
        "(?i)[\\x00-\\x{FFFF}]",
        "(?i)[\\102-\\x{10FFFF}]",
        "(?i)[]-\\x{FFFF}]",
        "(?i)\\Q)\u1c84\\E",
        "a(?i)b|\u1c80"
      })
  void anExpressionThatIgnoresTheCaseOfRareCharactersCompiles(String expression) {
    assertThat(BoundedPattern.compile(expression, new Budget()).matcher("").matches()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[\\x{80}-\\x{FFFF}]",
        "(?i:a*)\u1c80",
        "((?i)a*)\u1c80",
        "(?i)(?-i)\u1c80",
        "(?i)(?s-i:[\\x{80}-\\x{FFFF}])",
        "(?i)[\\x00-\\x{10FFFF}]",
        "(?i)[^a-z\\x{2000}-\\x{FFFF}]",
        "(?i)[\\w-\\x{FFFF}]|.",
        "(?i)\\p{Cyrillic}|\\W",
        "[(?i)]?\u1c80",
        "(\\(?i)?\u1c80",
        "(?P<i>\u1c80)"
      })
  void otherExpressionsStillMatch(String expression) {
    assertThat(BoundedPattern.compile(expression, new Budget()).matcher("\u1c80").matches())
        .isTrue();
  }

  /** The characters depend on the versions of the library and of the JDK. */
  @Test
  void theLibraryCanFoldAllCharacters() throws ReflectiveOperationException {
    Method fold =
        Class.forName("com.google.re2j.Unicode").getDeclaredMethod("simpleFold", int.class);
    fold.setAccessible(true);
    List<Integer> endless = new ArrayList<>();
    for (int character = 0; character < 0x20000; character++) {
      int folded = (int) fold.invoke(null, character);
      for (int step = 0; step < 8 && folded != character; step++) {
        folded = (int) fold.invoke(null, folded);
      }
      if (folded != character) {
        endless.add(character);
      }
    }
    assertThat(endless).isEmpty();
  }
}
