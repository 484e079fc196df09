/** Leads the services through the rebuilding of Kafka (ADR 0083). */
package io.clusterapi.gateway.recovery;
