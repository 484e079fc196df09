package io.clusterapi.lanes;

import java.util.List;

/**
 * One command that runs tests, or prepares them.
 *
 * @param classes the test classes that must appear in its reports
 * @param alone whether it needs the whole machine
 */
record Part(String name, List<String> command, List<String> classes, boolean alone) {}
