/** The protocol by which the services rebuild Kafka from their stores (ADR 0083). */
package io.clusterapi.model.recovery;
