/** Describes the contents of resource groups for previews and blocked deletions. */
package io.clusterapi.azure.cloud.group;
