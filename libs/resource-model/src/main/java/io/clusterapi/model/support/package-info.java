/** What clusterctl and the services share for support bundles. */
package io.clusterapi.model.support;
