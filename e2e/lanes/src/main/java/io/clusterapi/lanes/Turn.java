package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Chooses the seeds and the samples of a run, and the order of its long parts.
 *
 * @param number the count of commits that changed more than documents
 */
record Turn(int number) {
  /** The turn of the commit that is checked out. */
  static Turn of(Path root) throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder("git", "rev-list", "--count", "HEAD", "--", ".", ":!*.md")
            .directory(root.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String count = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (git.waitFor() != 0) {
      throw new IOException("Git cannot count the commits. Run this in a clone of the project.");
    }
    return new Turn(Integer.parseInt(count.strip()));
  }

  /** The same parts in each turn, with another one first. */
  <T> List<T> rotate(Collection<T> parts) {
    List<T> order = new ArrayList<>(parts);
    // A fixed shuffle, so that one run does not get the parts of just one package.
    Collections.shuffle(order, new Random(0));
    Collections.rotate(order, -number);
    return order;
  }
}
