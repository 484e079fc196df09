package io.clusterapi.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs PostgreSQL, which refuses to run as root or as a user without a name, as in many containers.
 *
 * <p>The first choice is a user namespace that maps the caller to {@code nobody}, so that files
 * keep their owner and private folders stay readable. Where the system forbids user namespaces,
 * root runs the server as {@code nobody} and gives that user the data folder.
 */
enum Unprivileged {
  /** We are an ordinary user; nothing is needed. */
  NOT_NEEDED {
    @Override
    List<String> prefix() {
      return List.of();
    }

    @Override
    void own(Path folder) {}
  },

  /** A user namespace without mapped users. */
  USER_NAMESPACE {
    @Override
    List<String> prefix() {
      return List.of(OwnSession.find("unshare").orElseThrow().toString(), "-U");
    }

    @Override
    void own(Path folder) {
      if (isRoot()) {
        changeOwner(folder, "0");
      }
    }
  },

  /** The user {@code nobody}. */
  NOBODY {
    @Override
    List<String> prefix() {
      return List.of(
          OwnSession.find("setpriv").orElseThrow().toString(),
          "--reuid=" + NOBODY_ID,
          "--regid=" + NOBODY_ID,
          "--clear-groups",
          "--");
    }

    @Override
    void own(Path folder) {
      changeOwner(folder, NOBODY_ID);
    }
  };

  private static final String NOBODY_ID = "65534";

  /** The prefix of the command. */
  abstract List<String> prefix();

  /** Gives the data folder and its contents to the server's user. */
  abstract void own(Path folder);

  /** Chooses the method that works on this machine. */
  static Unprivileged choose() {
    boolean root = isRoot();
    if (!root && hasName()) {
      return NOT_NEEDED;
    }
    if (OwnSession.find("unshare").isPresent() && works(USER_NAMESPACE)) {
      return USER_NAMESPACE;
    }
    if (root && OwnSession.find("setpriv").isPresent() && works(NOBODY)) {
      return NOBODY;
    }
    throw new StartException(
        root
            ? "PostgreSQL does not run as root, and neither 'unshare -U' nor 'setpriv' (package util-linux) works here to run it as another user. Run the command as an ordinary user."
            : "PostgreSQL cannot run as the current user, whose user ID has no name, and 'unshare -U'"
                + " (package util-linux) does not work here."
                + " Add the current user to /etc/passwd, or run the command as another user.");
  }

  private static boolean hasName() {
    return Command.run(List.of("id", "-un"), null, Map.of(), "").exitCode() == 0;
  }

  private static boolean works(Unprivileged way) {
    var command = new ArrayList<>(way.prefix());
    command.add("true");
    return Command.run(command, null, Map.of(), "").exitCode() == 0;
  }

  private static boolean isRoot() {
    Path self = Path.of("/proc/self");
    try {
      return Files.exists(self)
          ? Files.getAttribute(self, "unix:uid").equals(0)
          : System.getProperty("user.name").equals("root");
    } catch (IOException | UnsupportedOperationException _) {
      return System.getProperty("user.name").equals("root");
    }
  }

  private static void changeOwner(Path folder, String user) {
    try {
      if (Files.getAttribute(folder, "unix:uid").toString().equals(user)) {
        return;
      }
      Command.Outcome outcome =
          Command.run(
              List.of("chown", "-R", user + ":" + user, folder.toString()), null, Map.of(), "");
      if (outcome.exitCode() != 0) {
        throw new StartException(
            "Cannot change the owner of directory %s to user %s: %s"
                .formatted(folder, user, outcome.output()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the owner of " + folder, e);
    }
  }
}
