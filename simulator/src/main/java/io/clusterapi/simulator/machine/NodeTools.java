package io.clusterapi.simulator.machine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** What the programs of a restore need besides a machine's files: network, time and etcd. */
public interface NodeTools {
  /**
   * The body at a URL. The stage fails with curl's message, which does not quote the URL.
   *
   * @param verify whether a server's certificate must be of a known authority
   */
  CompletionStage<byte[]> download(String url, boolean verify);

  CompletionStage<Void> sleep(Duration length);

  /** Runs {@code etcdutl <arguments>} on the machine. */
  CommandResult etcdutl(Machine machine, List<String> arguments);
}
