package io.clusterapi.vsphere.cloud.client;

import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Properties of one object.
 *
 * @param values by path; unset ones are absent
 */
public record Properties(ManagedObject object, Map<String, XmlNode> values) {

  private static final int PAGE = 100;

  /** Page size for questions that read only names. */
  private static final int LONG_PAGE = 2000;

  public static final String NAME = "name";
  public static final String PARENT = "parent";

  public String text(String path) {
    XmlNode value = values.get(path);
    return value == null ? "" : value.text();
  }

  public Optional<XmlNode> value(String path) {
    return Optional.ofNullable(values.get(path));
  }

  public List<XmlNode> list(String path) {
    return value(path).map(XmlNode::children).orElse(List.of());
  }

  static Uni<List<Properties>> read(
      VCenter vcenter, List<ManagedObject> objects, List<String> paths) {
    Xml request = new Xml().open("specSet").open("propSet");
    request.text("type", objects.getFirst().type());
    paths.forEach(path -> request.text("pathSet", path));
    request.close("propSet");
    objects.forEach(
        object -> request.open("objectSet").reference("obj", object).close("objectSet"));
    return retrieve(vcenter, request, PAGE);
  }

  private static Uni<List<Properties>> retrieve(VCenter vcenter, Xml request, int page) {
    request.close("specSet").open("options").text("maxObjects", page).close("options");
    return vcenter
        .call("RetrievePropertiesEx", ManagedObject.PROPERTIES, request)
        .flatMap(answer -> pages(vcenter, answer, new ArrayList<>()));
  }

  /** Name and parent of the folder and of everything below it, at any depth. */
  static Uni<List<Properties>> below(VCenter vcenter, ManagedObject folder) {
    Xml request =
        new Xml()
            .open("specSet")
            .open("propSet")
            .text("type", "ManagedEntity")
            .text("pathSet", NAME)
            .text("pathSet", PARENT)
            .close("propSet")
            .open("objectSet")
            .reference("obj", folder);
    traversal(request, "folder", "Folder", "childEntity", "folder", "cluster");
    traversal(request, "cluster", "ComputeResource", "resourcePool", "pool");
    traversal(request, "pool", "ResourcePool", "resourcePool", "pool");
    return retrieve(vcenter, request.close("objectSet"), LONG_PAGE);
  }

  /**
   * Adds a traversal from an object to related ones.
   *
   * @param next names of the traversals to continue with
   */
  private static void traversal(Xml xml, String name, String type, String path, String... next) {
    xml.open("selectSet", "TraversalSpec")
        .text("name", name)
        .text("type", type)
        .text("path", path)
        .text("skip", false);
    for (String one : next) {
      xml.open("selectSet").text("name", one).close("selectSet");
    }
    xml.close("selectSet");
  }

  private static Uni<List<Properties>> pages(
      VCenter vcenter, XmlNode answer, List<Properties> found) {
    Optional<XmlNode> result = answer.child("returnval");
    result.ifPresent(page -> page.all("objects").forEach(one -> found.add(of(one))));
    String token = result.map(page -> page.at("token")).orElse("");
    return token.isEmpty()
        ? Uni.createFrom().item(found)
        : vcenter
            .call(
                "ContinueRetrievePropertiesEx",
                ManagedObject.PROPERTIES,
                new Xml().text("token", token))
            .flatMap(next -> pages(vcenter, next, found));
  }

  private static Properties of(XmlNode content) {
    Map<String, XmlNode> values = new LinkedHashMap<>();
    for (XmlNode property : content.all("propSet")) {
      property.child("val").ifPresent(value -> values.put(property.at("name"), value));
    }
    return new Properties(content.child("obj").orElseThrow().reference(), values);
  }
}
