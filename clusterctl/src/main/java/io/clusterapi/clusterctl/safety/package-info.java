/** Reads and prints the report on a fleet's safety. The judgement is in resource-model. */
package io.clusterapi.clusterctl.safety;
