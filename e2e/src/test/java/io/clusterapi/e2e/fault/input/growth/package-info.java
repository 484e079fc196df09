/** Fills each list, map and string of the schemas, and checks that no service suffers from it. */
package io.clusterapi.e2e.fault.input.growth;
