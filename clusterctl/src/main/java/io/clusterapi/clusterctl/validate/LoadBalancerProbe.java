package io.clusterapi.clusterctl.validate;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;

/** Calls the server Pods from this computer, through a Service of type LoadBalancer. */
record LoadBalancerProbe(Sandbox sandbox) {
  private static final int TIMEOUT_MILLIS = 5_000;
  private static final String NAME = "load-balancer";

  TestResult run() {
    JsonNode service = sandbox.create(sandbox.manifests().service(NAME, "LoadBalancer"));
    JsonNode ingress =
        sandbox
            .waiter()
            .until(
                () -> sandbox.read(service).at("/status/loadBalancer/ingress/0"),
                JsonNode::isObject);
    String host = ingress.path("ip").asText(ingress.path("hostname").asText());
    if (host.isEmpty()) {
      String warning = sandbox.lastWarning(NAME);
      return Aspect.LOAD_BALANCER.failed(
          "The Service got no external address" + warning,
          warning.isEmpty()
              ? "No controller in the cluster provides load balancers."
                  + " Install the cloud controller manager, or a load balancer controller such as MetalLB."
              : "The load balancer controller cannot create the load balancer."
                  + " Check the controller's cloud permissions and your cloud quota.");
    }
    return sandbox.waiter().until(() -> responds(host), Boolean::booleanValue)
        ? Aspect.LOAD_BALANCER.passed("The test Pods respond at " + host)
        : Aspect.LOAD_BALANCER.failed(
            "The test Pods do not respond at " + host,
            "A firewall blocks traffic from this computer to port 80 of the load balancer, or from"
                + " the load balancer to the node ports. Check the health of the load balancer's targets.");
  }

  private boolean responds(String host) {
    try {
      HttpURLConnection request =
          (HttpURLConnection) new URI("http", host, "/small", null).toURL().openConnection();
      request.setConnectTimeout(TIMEOUT_MILLIS);
      request.setReadTimeout(TIMEOUT_MILLIS);
      request.setInstanceFollowRedirects(false);
      try (InputStream body = request.getInputStream()) {
        return new String(body.readNBytes(sandbox.name().length()), StandardCharsets.UTF_8)
            .equals(sandbox.name());
      }
    } catch (IOException | URISyntaxException _) {
      return false;
    }
  }
}
