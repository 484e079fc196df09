package io.clusterapi.clusterctl.move;

import io.clusterapi.model.Owner;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.util.List;
import java.util.Map;

/** A source or target of a move: a management plane or an archive. */
interface Store {
  /** The same at any address or path. */
  String id();

  /** For people. */
  String name();

  /** Of the services that wrote it. */
  String version();

  /** The namespace in which each provider reads the Secrets of cluster-scoped identities. */
  Map<Owner, String> identityNamespaces();

  /** Reads one of {@link Pages#of}. */
  List<MoveItem> read(List<MoveEntry> page);
}
