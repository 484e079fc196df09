package io.clusterapi.local.bootstrap;

/** The steps of a bootstrap, in order. */
enum Step {
  START("Start the temporary management plane"),
  CREATE("Create the cluster"),
  INSTALL("Install the services in the cluster"),
  MOVE("Move the management plane into the cluster"),
  CHECK("Check that it manages itself"),
  REMOVE("Remove the temporary management plane");

  private final String title;

  Step(String title) {
    this.title = title;
  }

  String title() {
    return "[%d/%d] %s".formatted(ordinal() + 1, values().length, title);
  }

  boolean isAfter(Step other) {
    return compareTo(other) > 0;
  }
}
