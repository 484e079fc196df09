/** Authentication for the metrics and health details of a process. */
package io.clusterapi.http.monitoring;
