/** The tables with which a service notices a loss in Kafka and recovers from it (ADR 0083). */
package io.clusterapi.loop.persistence.recovery;
