package io.clusterapi.cluster.chart;

/** Gives the fuzz target access to this package. */
public final class ChartArchiveAccess {
  private ChartArchiveAccess() {}

  /** Checks and searches a chart as an installation does, and returns the repacked archive. */
  public static byte[] check(byte[] archive) {
    byte[] checked = ChartArchive.check(archive);
    ChartArchive.mayWaitForNetwork(checked, false);
    return checked;
  }
}
