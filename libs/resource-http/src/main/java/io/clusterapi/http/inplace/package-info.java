/** What the operations of updates in place share: objects, their patches, and the hooks. */
package io.clusterapi.http.inplace;
