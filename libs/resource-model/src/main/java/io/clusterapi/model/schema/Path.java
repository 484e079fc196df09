package io.clusterapi.model.schema;

import com.fasterxml.jackson.core.JsonPointer;

/**
 * The position of a check in an object. It is only converted to text for an error, so the
 * validation of a valid Cluster creates no strings.
 */
record Path(Path parent, String name, int index, boolean key) {
  static final Path ROOT = new Path(null, "", -1, false);

  Path field(String field) {
    return new Path(this, field, -1, false);
  }

  Path element(int i) {
    return new Path(this, null, i, false);
  }

  /**
   * An entry of a map, whose keys may contain dots: {@code
   * metadata.labels[app.kubernetes.io/name]}.
   */
  Path entry(String mapKey) {
    return new Path(this, mapKey, -1, true);
  }

  JsonPointer toPointer() {
    if (parent == null) {
      return JsonPointer.empty();
    }
    return name == null
        ? parent.toPointer().appendIndex(index)
        : parent.toPointer().appendProperty(name);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    write(text);
    return text.toString();
  }

  private void write(StringBuilder text) {
    if (parent == null) {
      return;
    }
    parent.write(text);
    if (name == null) {
      text.append('[').append(index).append(']');
    } else if (key) {
      text.append('[').append(name).append(']');
    } else {
      text.append(text.isEmpty() ? "" : ".").append(name);
    }
  }
}
