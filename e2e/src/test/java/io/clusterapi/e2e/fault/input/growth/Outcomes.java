package io.clusterapi.e2e.fault.input.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.manifest.Excerpt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Collects the answers of a run, so that one run shows all of its findings. */
final class Outcomes {
  private static final Set<Integer> EXPECTED = Set.of(200, 201, 400, 403, 409, 413, 422);
  private static final int LONGEST_REJECTION = 512 << 10;

  private final Duration limit;
  private final Map<Integer, Integer> codes = new TreeMap<>();
  private final List<String> findings = new ArrayList<>();
  private Duration total = Duration.ZERO;
  private Duration slowest = Duration.ZERO;
  private String slowestRequest = "";

  Outcomes(Duration limit) {
    this.limit = limit;
  }

  synchronized void add(String request, int code, String answer, Duration took) {
    codes.merge(code, 1, Integer::sum);
    total = total.plus(took);
    if (took.compareTo(slowest) > 0) {
      slowest = took;
      slowestRequest = request;
    }
    if (!EXPECTED.contains(code)) {
      report(request + ": " + code + " " + Excerpt.of(answer, 300));
    } else if (code >= 400 && answer.length() > LONGEST_REJECTION) {
      report(request + ": a rejection of " + answer.length() + " characters");
    } else if (took.compareTo(limit) > 0) {
      report(request + ": " + code + " after " + took.toMillis() + " ms");
    }
  }

  synchronized void report(String finding) {
    System.out.println("growth finding: " + finding);
    findings.add(finding);
  }

  synchronized void print(String run) {
    System.out.printf(
        "growth, %s: answers %s in %d s; the slowest took %d ms: %s%n",
        run, codes, total.toSeconds(), slowest.toMillis(), slowestRequest);
  }

  synchronized void check(String run) {
    print(run);
    assertThat(findings).isEmpty();
    assertThat(codes).as("some requests reach admission").containsKey(422);
  }
}
