package io.clusterapi.e2e.pairs;

import io.clusterapi.e2e.stack.SimulatedClouds;
import java.util.List;
import java.util.regex.Pattern;

/** The manual's remedy for younger hosts that never join, so that no plane can adopt them. */
record UnjoinedHosts(List<String> ids) {

  /** A pool takes its younger instances in, so they stay. */
  private static final Pattern MADE = Pattern.compile("made: aws instance (\\S+) \\((?!shop-mp-)");

  /** The hosts that the report of a restore names. */
  static UnjoinedHosts in(String report) {
    return new UnjoinedHosts(MADE.matcher(report).results().map(host -> host.group(1)).toList());
  }

  void remove(Site site) throws Exception {
    try (SimulatedClouds clouds = new SimulatedClouds(site.first)) {
      for (String id : ids) {
        clouds.callAws(
            "eu-central-1",
            "ec2",
            "Action=TerminateInstances&Version=2016-11-15&InstanceId.1=" + id);
        site.removedHosts.add(id);
      }
    }
  }
}
