/** Shows the effects of proposed writes before a user sends them (ADR 0040). */
package io.clusterapi.gateway.plan;
