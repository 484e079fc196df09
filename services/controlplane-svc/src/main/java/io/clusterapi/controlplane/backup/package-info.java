/** Scheduled backups of the whole management plane (ADR 0084). */
package io.clusterapi.controlplane.backup;
