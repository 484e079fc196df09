/** Reads and prints the report on a fleet's safety. The judgement is in libs/safety. */
package io.clusterapi.clusterctl.safety;
