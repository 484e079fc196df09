/** Notices that Kafka has lost records, and rebuilds it from the store (ADR 0083). */
package io.clusterapi.loop.recovery;
