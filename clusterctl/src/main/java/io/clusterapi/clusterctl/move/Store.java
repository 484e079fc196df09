package io.clusterapi.clusterctl.move;

import io.clusterapi.model.Owner;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.util.List;
import java.util.Map;

/** Something that holds clusters: a management plane or an archive. */
interface Store {
  /** The same at any address or path. */
  String id();

  /** For people. */
  String name();

  /** Of the services that wrote it. */
  String version();

  /** Where providers read the Secrets of cluster-scoped identities. */
  Map<Owner, String> identityNamespaces();

  /** Reads one of {@link Pages#of}. */
  List<MoveItem> read(List<MoveEntry> page);
}
