/** OpenTelemetry traces that follow a change from its request to the calls in the clouds. */
package io.clusterapi.loop.trace;
