package io.clusterapi.cluster.chart;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import java.util.Optional;

/** Reads the objects of one namespace of the plane. A call may block. */
public interface PlaneObjects {
  Optional<ObjectNode> find(Kind kind, String name);
}
