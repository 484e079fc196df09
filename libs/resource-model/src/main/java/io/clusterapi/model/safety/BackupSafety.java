package io.clusterapi.model.safety;

import static io.clusterapi.model.safety.ClusterJudge.formatSpan;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The part of a safety report about the management plane's own backup.
 *
 * @param takenAt of the last good backup; null if none is known, as are its age and location
 */
public record BackupSafety(
    Verdict verdict, String message, Instant takenAt, Long ageSeconds, String location) {

  /**
   * @param limit the greatest safe age; empty for twice the schedule's interval
   */
  static BackupSafety judge(BackupStatus status, Optional<Duration> limit, Instant now) {
    Optional<Duration> age = status.age(now);
    Duration longest = limit.orElse(Duration.ofSeconds(2 * status.intervalSeconds()));
    boolean fresh = age.filter(found -> found.compareTo(longest) <= 0).isPresent();
    Verdict working = status.problem() == null ? Verdict.Safe : Verdict.Warning;
    Verdict verdict =
        switch (status.phase()) {
          case Disabled -> limit.isPresent() ? Verdict.Unsafe : Verdict.Safe;
          case Unread -> Verdict.Unknown;
          case Empty -> limit.isPresent() ? Verdict.Unknown : working;
          case Active -> fresh ? working : Verdict.Unsafe;
        };
    String state =
        switch (status.phase()) {
          case Disabled ->
              "No backup is scheduled. Set capi.backup.directory or capi.backup.s3.bucket.";
          case Unread -> "The age of the last good backup is unknown.";
          case Empty -> "Scheduled backups begin when the management plane has its first object.";
          case Active ->
              age.map(
                      found ->
                          "The last good backup is %s old%s."
                              .formatted(
                                  formatSpan(found),
                                  fresh ? "" : ", and the limit is " + formatSpan(longest)))
                  .orElse("There is no good backup yet.");
        };
    return new BackupSafety(
        verdict,
        status.problem() == null
            ? state
            : state + " Error: " + SafetyReport.Finding.oneLine(status.problem()),
        status.takenAt(),
        age.map(Duration::toSeconds).orElse(null),
        status.location());
  }
}
