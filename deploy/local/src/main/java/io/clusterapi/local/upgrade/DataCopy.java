package io.clusterapi.local.upgrade;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.install.DataFormat;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.Installation;
import java.io.IOException;

/**
 * Copies and restores the embedded servers' data of a stopped installation, as the service user.
 */
public record DataCopy(Installation installation) {
  public void create() throws IOException {
    backup()
        .make(
            new Backup.Contents(
                Clusterctl.version(),
                DataFormat.builtIn(),
                StoredData.read(installation.options()),
                false));
  }

  /** A second call finishes an interrupted one. */
  public void restore() throws IOException {
    backup().restore();
  }

  private Backup backup() {
    StateFolder state = installation.layout().state();
    if (!installation.host().user().equals(InstallLayout.USER)
        || !new StackRecords(state).running().isEmpty()) {
      throw new Failure(
          "This command is internal. An upgrade runs it as the user capi while the installation is stopped.",
          "See: capi help upgrade");
    }
    return new Backup(state);
  }
}
