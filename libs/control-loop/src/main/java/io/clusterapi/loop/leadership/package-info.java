/** One process of a service leads (ADR 0020). Active replicas divide its clusters (ADR 0051). */
package io.clusterapi.loop.leadership;
