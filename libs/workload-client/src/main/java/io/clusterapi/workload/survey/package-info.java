/** Reads what may stand in the way of an upgrade. Every read has limits of size and time. */
package io.clusterapi.workload.survey;
