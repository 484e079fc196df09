/** The relation "in use by", between an object and the clusters that need it (ADR 0088). Pure. */
package io.clusterapi.model.usage;
