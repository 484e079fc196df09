/** Which images exist, and which of them a new instance boots (ADR 0104). */
package io.clusterapi.provider.image;
