/** The pinned facts about other projects and clouds: versions, charts, image tags and sizes. */
package io.clusterapi.model.pinned;
