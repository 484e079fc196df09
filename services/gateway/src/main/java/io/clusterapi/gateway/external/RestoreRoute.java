package io.clusterapi.gateway.external;

import io.clusterapi.model.Owner;
import io.vertx.core.Vertx;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Lets a new node download its etcd snapshot under the external URL. As with a presigned S3 URL,
 * the random name is the credential. It exists only during the restore, and the content is
 * encrypted.
 */
@Singleton
class RestoreRoute {
  private static final String PREFIX = "/restores";

  void mount(
      @Observes Router router,
      Vertx vertx,
      @ConfigProperty(name = "capi.gateway.restore-port") Optional<Integer> port) {
    if (port.isEmpty()) {
      return;
    }
    DownloadRelay downloads = new DownloadRelay(vertx::createHttpClient);
    router
        .get(PREFIX + "/:namespace/:store/:name")
        .handler(context ->
            downloads.relay(
                Owner.CONTROLPLANE.service(),
                new RequestOptions()
                    .setHost("127.0.0.1")
                    .setPort(port.get())
                    .setURI(context.normalizedPath().substring(PREFIX.length())),
                context.request()));
  }
}
