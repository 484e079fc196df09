/** Defines controlplane-svc for the control loop. */
package io.clusterapi.controlplane.config;
