package io.clusterapi.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of a server process.
 *
 * @param name its name in messages
 * @param command program and arguments
 * @param environment variables added to this JVM's; an empty value removes a variable
 * @param folder its working folder, or null for that of this JVM
 * @param logFile gets its output, appended
 * @param recordFile stores the ID and start time of the process, or null
 * @param port the port it serves, 0 when none
 * @param stopSignal the signal that stops it
 * @param stopWithin how long it may take before SIGKILL
 * @param endsWithThisJvm whether it shall end when this JVM ends, however that happens
 */
public record ChildSettings(
    String name,
    List<String> command,
    Map<String, String> environment,
    Path folder,
    Path logFile,
    Path recordFile,
    int port,
    StopSignal stopSignal,
    Duration stopWithin,
    boolean endsWithThisJvm) {}
