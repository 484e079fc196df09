package io.clusterapi.archive;

import io.clusterapi.model.move.MoveEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Splits entries into requests, so that neither side has a whole namespace in memory. */
public final class Pages {
  private static final int MOST_BYTES = 512 * 1024;
  private static final int MOST_ENTRIES = 200;

  private Pages() {}

  /** Each page is of one service. Clusters come first, since they own objects of other services. */
  public static List<List<MoveEntry>> of(Collection<MoveEntry> entries) {
    return of(entries, MOST_ENTRIES);
  }

  public static List<List<MoveEntry>> of(Collection<MoveEntry> entries, int most) {
    List<List<MoveEntry>> pages = new ArrayList<>();
    List<MoveEntry> page = List.of();
    int bytes = 0;
    for (MoveEntry entry :
        entries.stream().sorted(Comparator.comparing(MoveEntry::service)).toList()) {
      if (page.isEmpty()
          || page.getFirst().service() != entry.service()
          || page.size() == most
          || bytes + entry.bytes() > MOST_BYTES) {
        page = new ArrayList<>();
        pages.add(page);
        bytes = 0;
      }
      page.add(entry);
      bytes += entry.bytes();
    }
    return pages;
  }
}
