package io.clusterapi.clusterctl.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Tells why a cloud would reject a generated policy as it is. */
public final class PolicyNotes {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{\\w+}");

  /** IAM's limit for a managed policy, without white space. */
  private static final int MAX_IAM_LENGTH = 6_144;

  private PolicyNotes() {}

  public static List<String> list(String document) {
    List<String> notes = new ArrayList<>();
    PLACEHOLDER
        .matcher(document)
        .results()
        .map(found ->
            "The files provide no value for the placeholder %s. Replace it in the output."
                .formatted(found.group()))
        .distinct()
        .forEach(notes::add);
    int length = document.replaceAll("\\s", "").length();
    if (document.contains("\"Statement\"") && length > MAX_IAM_LENGTH) {
      notes.add(
          ("The policy has %d characters, but IAM accepts at most %d in a managed policy."
                  + " Generate two policies, each with a part of the --features list.")
              .formatted(length, MAX_IAM_LENGTH));
    }
    return notes;
  }
}
