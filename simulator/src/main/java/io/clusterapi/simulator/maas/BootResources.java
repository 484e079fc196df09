package io.clusterapi.simulator.maas;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The preinstalled and the uploaded images. An upload is listed from its first call on. */
final class BootResources {
  private static final String UPLOAD = "boot-resource";
  private static final int FIRST_UPLOAD_ID = 10_000;
  private static final List<Image> PREINSTALLED = preinstalled();

  record Image(int id, String name, String architecture, boolean complete) {
    String system() {
      return Inventory.system(name);
    }

    String series() {
      return Inventory.series(name);
    }

    private ObjectNode summary() {
      return object("id", id, "name", name, "architecture", architecture);
    }

    private ObjectNode details() {
      ObjectNode file = object("complete", complete);
      if (!complete) {
        file.put("upload_uri", "/MAAS/api/2.0/boot-resources/" + id + "/upload/1/");
      }
      return summary()
          .set(
              "sets", object("1", object("complete", complete, "files", object("root.tgz", file))));
    }
  }

  private BootResources() {}

  private static List<Image> preinstalled() {
    List<Image> images = new ArrayList<>();
    images.add(new Image(1, "ubuntu/noble", "arm64/generic", true));
    for (String name : Inventory.bootResources()) {
      images.add(new Image(images.size() + 1, name, "amd64/generic", true));
    }
    return List.copyOf(images);
  }

  private static Stream<Image> all(View view) {
    return Stream.concat(
        PREINSTALLED.stream(),
        view.list(Inventory.SCOPE, UPLOAD).stream()
            .map(upload ->
                new Image(
                    Integer.parseInt(upload.id()),
                    upload.text("name"),
                    upload.text("architecture"),
                    upload.hidden().has("complete"))));
  }

  static JsonNode list(Call call) {
    return array().addAll(all(call.view()).map(Image::summary).toList());
  }

  static JsonNode read(Call call) {
    return all(call.view())
        .filter(image -> call.id().equals(Integer.toString(image.id())))
        .findFirst()
        .orElseThrow(MaasError::notFound)
        .details();
  }

  static JsonNode create(Call call) {
    int id = FIRST_UPLOAD_ID + call.view().list(Inventory.SCOPE, UPLOAD).size();
    Image image =
        new Image(
            id,
            call.form().text("name").replaceFirst("^custom/", ""),
            call.form().text("architecture"),
            false);
    call.transaction()
        .create(Inventory.SCOPE, UPLOAD, Integer.toString(id), image.summary(), object());
    return image.details();
  }

  /** Any content completes the upload. */
  static JsonNode upload(Call call) {
    call.transaction().put(call.require(UPLOAD).withHidden(hidden -> hidden.put("complete", true)));
    return JsonNodeFactory.instance.textNode("OK");
  }

  /** The image that MAAS deploys to the machine, whether or not it is complete. */
  static Image choose(View view, String asked, Resource machine) {
    Image named =
        findByName(view, asked)
            .orElseThrow(() ->
                MaasError.field(
                    "distro_series",
                    "'%s' is not a valid distro_series.  It should be one of: '', 'custom/ubuntu-2404-kube-v1.35.3'."
                        .formatted(asked)));
    return all(view)
        .filter(image ->
            image.name().equals(named.name())
                && Machines.hasArchitecture(machine, image.architecture()))
        .findFirst()
        .orElseThrow(
            () -> new MaasError(400, "Failed to render preseed: '" + named.system() + "'"));
  }

  /**
   * For a series alone, the first image of any system that has it, or else the last one with that
   * prefix. MAAS does not complete Ubuntu's series.
   */
  private static Optional<Image> findByName(View view, String asked) {
    String wanted = asked.replaceFirst("^custom/", "");
    return all(view)
        .filter(image -> image.series().equals(wanted) || image.name().equals(wanted))
        .findFirst()
        .or(() ->
            all(view)
                .filter(image ->
                    !wanted.isEmpty()
                        && !image.system().equals("ubuntu")
                        && image.series().startsWith(wanted))
                .max(Comparator.comparing(Image::series)));
  }
}
