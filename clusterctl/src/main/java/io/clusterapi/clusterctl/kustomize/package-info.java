/** The part of Kustomize that the manifests of this project use. */
package io.clusterapi.clusterctl.kustomize;
