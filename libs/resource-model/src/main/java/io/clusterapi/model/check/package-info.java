/** The model of WorkloadChecks, and how they pace the owners of Machines (ADR 0102). */
package io.clusterapi.model.check;
