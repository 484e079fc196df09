/** Runtime extensions: their hooks, and the texts of calls and answers. It makes no call. */
package io.clusterapi.topology.extension;
