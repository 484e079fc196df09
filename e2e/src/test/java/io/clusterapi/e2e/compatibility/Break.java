package io.clusterapi.e2e.compatibility;

import java.util.List;

/**
 * A change that can break a user of the last release.
 *
 * @param names the interface as users know it; a row of the release notes must have all of them
 */
record Break(String description, List<String> names) {}
