package io.clusterapi.simulator.azure;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.http.CloudRequest;
import io.clusterapi.simulator.http.CloudResponse;
import io.clusterapi.simulator.machine.MachineRegistry;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The serial logs of virtual machines: a signed address from Resource Manager, then a blob. */
final class BootDiagnostics {
  static final String ACTION = "/retrieveBootDiagnosticsData";
  static final Pattern BLOB = Pattern.compile("/bootdiagnostics/([\\w-]+)\\.serialconsole\\.log");
  private static final Pattern RANGE = Pattern.compile("bytes=(\\d{1,9})-(\\d{1,9})");

  private final String signature = "sig=" + UUID.randomUUID();
  private final MachineRegistry registry;

  BootDiagnostics(MachineRegistry registry) {
    this.registry = registry;
  }

  ObjectNode addresses(Resource machine, String host) {
    if (!machine.shown().at("/properties/diagnosticsProfile/bootDiagnostics/enabled").asBoolean()) {
      throw new ArmError(
          409, "OperationNotAllowed", "Boot diagnostics is not enabled for the virtual machine.");
    }
    return object(
        "serialConsoleLogBlobUri",
        "http://%s/bootdiagnostics/%s.serialconsole.log?%s"
            .formatted(host, AzureMachines.id(machine), signature));
  }

  /** Storage takes the signature, and refuses a request that has Resource Manager's token too. */
  CloudResponse blob(CloudRequest request) {
    Matcher path = BLOB.matcher(request.path());
    if (!path.matches()
        || !request.query().equals(signature)
        || !request.header("Authorization").isEmpty()) {
      return new CloudResponse(
          403, "application/xml", "<Error><Code>AuthenticationFailed</Code></Error>", Map.of());
    }
    // A page blob is padded to whole pages. In ASCII, positions in the text are those of the bytes.
    String log = registry.serialConsole(path.group(1)).replaceAll("[^\\p{ASCII}]", "?");
    String pages = log + "\0".repeat(512 - log.length() % 512);
    Matcher range = RANGE.matcher(request.header("Range"));
    if (!range.matches()) {
      return new CloudResponse(200, "text/plain", pages, Map.of());
    }
    int first = Integer.parseInt(range.group(1));
    int last = Math.min(Integer.parseInt(range.group(2)), pages.length() - 1);
    if (first > last) {
      return new CloudResponse(
          416, "application/xml", "<Error><Code>InvalidRange</Code></Error>", Map.of());
    }
    return new CloudResponse(
        206,
        "text/plain",
        pages.substring(first, last + 1),
        Map.of("Content-Range", "bytes %d-%d/%d".formatted(first, last, pages.length())));
  }
}
