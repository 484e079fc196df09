/**
 * Signs in to a management plane through its OIDC issuer, and keeps the session in a kubeconfig.
 */
package io.clusterapi.clusterctl.login;
