/** Lists the images of galleries and the Marketplace (ADR 0104). */
package io.clusterapi.azure.cloud.image;
