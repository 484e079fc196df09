/** Serves the files of the web page. They hold no data, so they need no sign-in. */
package io.clusterapi.gateway.page;
