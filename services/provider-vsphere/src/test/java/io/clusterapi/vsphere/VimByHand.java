package io.clusterapi.vsphere;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.UUID;

/** Another client of the same vCenter. */
final class VimByHand {
  private final HttpClient http = HttpClient.newHttpClient();
  private final URI uri;
  private String cookie = "";

  VimByHand(URI simulator) {
    this.uri = simulator.resolve("/sdk");
    call(
        "Login",
        "SessionManager",
        "SessionManager",
        "<userName>administrator@vsphere.local</userName>"
            + "<password>simulated-password</password>");
  }

  /** Switches a virtual machine off and destroys it. */
  void remove(String moref) {
    call("PowerOffVM_Task", "VirtualMachine", moref, "");
    await()
        .until(
            () -> !call("Destroy_Task", "VirtualMachine", moref, "").contains("InvalidPowerState"));
  }

  void powerOff(String moref) {
    call("PowerOffVM_Task", "VirtualMachine", moref, "");
  }

  /**
   * Clones and starts a virtual machine as upstream does: with an instanceUuid of its own, and with
   * metadata that asks for DHCP. Returns its BIOS UUID.
   */
  String cloneAsUpstream(String template, String name) {
    String instance = UUID.randomUUID().toString();
    String metadata = "{\"instance-id\":\"%1$s\",\"local-hostname\":\"%1$s\"}".formatted(name);
    call(
        "CloneVM_Task",
        "VirtualMachine",
        reference("FindByInventoryPath", "<inventoryPath>%s</inventoryPath>".formatted(template)),
        ("<folder type=\"Folder\">%s</folder><name>%s</name><spec><location><pool type=\"ResourcePool\">%s</pool></location>"
                + "<template>false</template><config><instanceUuid>%s</instanceUuid>%s%s%s</config><powerOn>false</powerOn></spec>")
            .formatted(
                reference(
                    "FindByInventoryPath",
                    "<inventoryPath>/dc-1/vm/workload-clusters</inventoryPath>"),
                name,
                reference(
                    "FindByInventoryPath",
                    "<inventoryPath>/dc-1/host/cluster-1/Resources</inventoryPath>"),
                instance,
                option(
                    "guestinfo.metadata",
                    Base64.getEncoder().encodeToString(metadata.getBytes(StandardCharsets.UTF_8))),
                option("guestinfo.metadata.encoding", "base64"),
                option("guestinfo.userdata", "#cloud-config")));
    String question =
        "<uuid>%s</uuid><vmSearch>true</vmSearch><instanceUuid>true</instanceUuid>"
            .formatted(instance);
    String moref =
        await().until(() -> reference("FindByUuid", question), found -> found.startsWith("vm-"));
    call("PowerOnVM_Task", "VirtualMachine", moref, "");
    await().until(() -> property(moref, "runtime.powerState").contains("poweredOn"));
    return property(moref, "config.uuid").replaceAll("(?s).*<val[^>]*>([^<]+)<.*", "$1");
  }

  /** Creates a first class disk that vCenter deletes with the virtual machine that has it. */
  void createDisk(String name, String datastore) {
    call(
        "CreateDisk_Task",
        "VcenterVStorageObjectManager",
        "VStorageObjectManager",
        ("<spec><name>%s</name><keepAfterDeleteVm>false</keepAfterDeleteVm><backingSpec>"
                + "<datastore type=\"Datastore\">%s</datastore></backingSpec>"
                + "<capacityInMB>1024</capacityInMB></spec>")
            .formatted(name, datastore));
  }

  void attachDisk(String moref, String id, String datastore) {
    call(
        "AttachDisk_Task",
        "VirtualMachine",
        moref,
        "<diskId><id>%s</id></diskId><datastore type=\"Datastore\">%s</datastore>"
            .formatted(id, datastore));
  }

  private static String option(String key, String value) {
    return ("<extraConfig><key>%s</key><value xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\""
            + " xsi:type=\"xsd:string\">%s</value></extraConfig>")
        .formatted(key, value);
  }

  private String reference(String method, String arguments) {
    return call(method, "SearchIndex", "SearchIndex", arguments)
        .replaceAll("(?s).*<returnval[^>]*>([^<]+)<.*", "$1");
  }

  /** The host of a virtual machine. */
  String host(String moref) {
    return property(moref, "runtime.host").replaceAll("(?s).*(host-[0-9]+).*", "$1");
  }

  /** The datastore of a virtual machine. */
  String datastore(String moref) {
    return property(moref, "datastore").replaceAll("(?s).*(datastore-[0-9]+).*", "$1");
  }

  /** A property of a virtual machine, as XML. */
  String property(String moref, String path) {
    return call(
        "RetrievePropertiesEx",
        "PropertyCollector",
        "propertyCollector",
        ("<specSet><propSet><type>VirtualMachine</type><pathSet>%s</pathSet></propSet>"
                + "<objectSet><obj type=\"VirtualMachine\">%s</obj></objectSet></specSet>"
                + "<options/>")
            .formatted(path, moref));
  }

  /** The storage policy service's answer about the first disk of a virtual machine. */
  String policies(String moref) {
    String key = cookie.replaceAll("vmware_soap_session=\"?([^\"]+)\"?", "$1");
    return send(HttpRequest.newBuilder(uri.resolve("/pbm"))
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    ("<e:Envelope xmlns:e=\"http://schemas.xmlsoap.org/soap/envelope/\">"
                            + "<e:Header><vcSessionCookie>%s</vcSessionCookie></e:Header>"
                            + "<e:Body><PbmQueryAssociatedProfiles xmlns=\"urn:pbm\">"
                            + "<_this>ProfileManager</_this><entities>"
                            + "<objectType>virtualDiskId</objectType><key>%s:2000</key>"
                            + "</entities></PbmQueryAssociatedProfiles></e:Body></e:Envelope>")
                        .formatted(key, moref))))
        .body();
  }

  /** Attaches or detaches the tag of this number. */
  void tag(String moref, int number, boolean attached) {
    String digit = Integer.toString(number);
    String urn =
        "urn:vmomi:InventoryServiceTag:%s-%s-4%s-8%s-%s:GLOBAL"
            .formatted(
                digit.repeat(8),
                digit.repeat(4),
                digit.repeat(3),
                digit.repeat(3),
                digit.repeat(12));
    String basic =
        Base64.getEncoder()
            .encodeToString(
                "administrator@vsphere.local:simulated-password".getBytes(StandardCharsets.UTF_8));
    String key =
        send(HttpRequest.newBuilder(uri.resolve("/rest/com/vmware/cis/session"))
                .header("Authorization", "Basic " + basic)
                .POST(HttpRequest.BodyPublishers.noBody()))
            .body()
            .replaceAll(".*:\"([^\"]+)\".*", "$1");
    String path =
        "/rest/com/vmware/cis/tagging/tag-association/id:%s?~action=%s"
            .formatted(urn, attached ? "attach" : "detach");
    HttpResponse<String> answer =
        send(
            HttpRequest.newBuilder(uri.resolve(path))
                .header("vmware-api-session-id", key)
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "{\"object_id\":{\"id\":\"" + moref + "\",\"type\":\"any\"}}")));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  private String call(String method, String type, String self, String arguments) {
    String body =
        ("<soapenv:Envelope xmlns:soapenv=\"http://schemas.xmlsoap.org/soap/envelope/\">"
                + "<soapenv:Body><%1$s xmlns=\"urn:vim25\"><_this type=\"%2$s\">%3$s</_this>%4$s"
                + "</%1$s></soapenv:Body></soapenv:Envelope>")
            .formatted(method, type, self, arguments);
    HttpResponse<String> answer =
        send(
            HttpRequest.newBuilder(uri)
                .header("Cookie", cookie)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    answer.headers().firstValue("Set-Cookie").ifPresent(set -> cookie = set.split(";")[0]);
    return answer.body();
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    try {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
