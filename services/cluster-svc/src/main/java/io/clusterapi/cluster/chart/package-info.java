/** Downloads and checks untrusted charts, and runs Helm on them in a child process. */
package io.clusterapi.cluster.chart;
