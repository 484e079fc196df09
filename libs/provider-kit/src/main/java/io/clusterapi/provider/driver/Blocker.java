package io.clusterapi.provider.driver;

/**
 * Something that keeps a cloud resource from being deleted.
 *
 * @param resource its type and identifier
 * @param creator who has probably created it
 * @param removal an instruction in lower case, such as "run" and a command
 */
public record Blocker(String resource, String creator, String removal) {
  String describe() {
    return "The resource is used by %s, which was probably created by %s: %s"
        .formatted(resource, creator, removal);
  }
}
