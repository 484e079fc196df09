package io.clusterapi.aws.cloud;

/** The place of an object in S3. Its text, {@code bucket/key}, is the identifier of a part. */
record ObjectPath(String bucket, String key) {
  static ObjectPath parse(String id) {
    int slash = id.indexOf('/');
    return new ObjectPath(id.substring(0, slash), id.substring(slash + 1));
  }
}
