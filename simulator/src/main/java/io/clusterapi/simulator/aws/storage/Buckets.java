package io.clusterapi.simulator.aws.storage;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.aws.call.Tags;
import io.clusterapi.simulator.cloud.Resource;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** S3, as far as bootstrap data needs it. Objects hold text. */
public final class Buckets {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String FIRST_REGION = "us-east-1";
  private static final int PAGE = 1000;
  private static final Pattern TAG_TEXT = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+@-]*");
  private static final Pattern TAG =
      Pattern.compile("<Key>([^<]*)</Key>\\s*<Value>([^<]*)</Value>");

  /** S3 is strongly consistent, so its reads count as writes here: no fault makes them stale. */
  public void addTo(Actions actions) {
    actions
        .write("CreateBucket", this::create)
        .write("DeleteBucket", this::delete)
        .write("PutBucketPolicy", this::putPolicy)
        .write("GetBucketPolicy", this::getPolicy)
        .write("PutBucketTagging", this::putTags)
        .write("ListObjectsV2", this::list)
        .write("PutObject", this::putObject)
        .write("GetObject", this::getObject)
        .write("DeleteObject", this::deleteObject);
  }

  private static String input(Call call, String name) {
    return call.json().path(name).asText();
  }

  private static Resource bucket(Call call) {
    return call.find(ResourceType.BUCKET, input(call, "Bucket"))
        .orElseThrow(
            () -> new AwsError(404, "NoSuchBucket", "The specified bucket does not exist"));
  }

  private ObjectNode create(Call call) {
    String name = input(call, "Bucket");
    if (!name.matches("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]") || name.contains("..")) {
      throw new AwsError("InvalidBucketName", "The specified bucket is not valid.");
    }
    boolean first = call.region().equals(FIRST_REGION);
    String body = input(call, "Body");
    if (first
        ? body.matches("(?s).*<LocationConstraint>[^<].*")
        : !body.contains("<LocationConstraint>" + call.region() + "<")) {
      throw new AwsError(
          first ? "InvalidLocationConstraint" : "IllegalLocationConstraintException",
          "The location constraint does not fit the region that this request was sent to.");
    }
    if (call.find(ResourceType.BUCKET, name).isEmpty()) {
      Resource made = Records.create(call, ResourceType.BUCKET, name, name, object(), Map.of(), "");
      call.transaction().put(made.withHidden(hidden -> hidden.put("name", name)));
    } else if (!first) {
      throw new AwsError(409, "BucketAlreadyOwnedByYou", "You already own the named bucket.");
    }
    return object();
  }

  private ObjectNode delete(Call call) {
    Resource bucket = bucket(call);
    if (!keys(call, "").isEmpty()) {
      throw new AwsError(409, "BucketNotEmpty", "The bucket you tried to delete is not empty");
    }
    Records.delete(call, ResourceType.BUCKET, bucket);
    return object();
  }

  private ObjectNode putPolicy(Call call) {
    Resource bucket = bucket(call);
    JsonNode policy;
    try {
      policy = JSON.readTree(input(call, "Body"));
    } catch (JsonProcessingException _) {
      throw new AwsError("MalformedPolicy", "Policies must be valid JSON");
    }
    if (!policy.has("Statement")) {
      throw new AwsError("MalformedPolicy", "The policy needs a Statement");
    }
    for (JsonNode statement : policy.path("Statement")) {
      if (!statement.path("Resource").toString().contains(":s3:::" + bucket.id())) {
        throw new AwsError("MalformedPolicy", "Policy has invalid resource");
      }
    }
    call.transaction().put(bucket.with(shown -> shown.set("policy", policy)));
    return object();
  }

  private ObjectNode getPolicy(Call call) {
    JsonNode policy = bucket(call).shown().get("policy");
    if (policy == null) {
      throw new AwsError(404, "NoSuchBucketPolicy", "The bucket policy does not exist");
    }
    return object("Body", policy.toString());
  }

  private ObjectNode putTags(Call call) {
    Map<String, String> tags = new LinkedHashMap<>();
    for (MatchResult tag : TAG.matcher(input(call, "Body")).results().toList()) {
      if (tags.put(tag.group(1), tag.group(2)) != null
          || !TAG_TEXT.matcher(tag.group(1) + tag.group(2)).matches()) {
        throw new AwsError(
            "InvalidTag", "The tag " + tag.group(1) + " is repeated or has a forbidden character");
      }
    }
    Tags.check(tags, "InvalidTag");
    call.transaction().put(bucket(call).withHidden(hidden -> hidden.set("tags", Tags.set(tags))));
    return object();
  }

  private static List<String> keys(Call call, String prefix) {
    String start = bucket(call).id() + "/";
    return call.list(ResourceType.OBJECT, one -> one.id().startsWith(start + prefix)).stream()
        .map(one -> one.id().substring(start.length()))
        .sorted()
        .toList();
  }

  private ObjectNode list(Call call) {
    JsonNode query = call.json().path("Query");
    String after = query.path("continuation-token").asText();
    if (query.has("continuation-token") && after.isEmpty()) {
      throw new AwsError("InvalidArgument", "The continuation token is empty");
    }
    List<String> keys =
        keys(call, query.path("prefix").asText()).stream()
            .filter(key -> key.compareTo(after) > 0)
            .toList();
    int count =
        Math.min(keys.size(), Math.max(1, Math.min(PAGE, query.path("max-keys").asInt(PAGE))));
    ObjectNode answer =
        object(
            "Name", input(call, "Bucket"), "KeyCount", count, "IsTruncated", count < keys.size());
    if (count < keys.size()) {
      answer.put("NextContinuationToken", keys.get(count - 1));
    }
    ArrayNode entries = answer.putArray("Entries");
    for (String key : keys.subList(0, count)) {
      Resource stored = call.find(ResourceType.OBJECT, bucket(call).id() + "/" + key).orElseThrow();
      entries.add(object("Key", key, "ETag", etag(stored.secret("body"))));
    }
    return answer;
  }

  private static String path(Call call) {
    return bucket(call).id() + "/" + input(call, "Key");
  }

  private ObjectNode putObject(Call call) {
    String path = path(call);
    String body = input(call, "Body");
    Resource stored =
        call.find(ResourceType.OBJECT, path)
            .orElseGet(() ->
                Records.create(call, ResourceType.OBJECT, path, path, object(), Map.of(), ""));
    call.transaction()
        .put(
            stored
                .with(shown -> shown.put("encryption", input(call, "Encryption")))
                .withHidden(hidden -> hidden.put("name", path).put("body", body)));
    return object("ETag", etag(body));
  }

  private ObjectNode getObject(Call call) {
    String body =
        call.find(ResourceType.OBJECT, path(call))
            .orElseThrow(() -> new AwsError(404, "NoSuchKey", "The specified key does not exist."))
            .secret("body");
    return object("Body", body, "ETag", etag(body));
  }

  private ObjectNode deleteObject(Call call) {
    call.find(ResourceType.OBJECT, path(call))
        .ifPresent(stored -> Records.delete(call, ResourceType.OBJECT, stored));
    return object();
  }

  private static String etag(String body) {
    try {
      byte[] sum = MessageDigest.getInstance("MD5").digest(body.getBytes(StandardCharsets.UTF_8));
      return '"' + HexFormat.of().formatHex(sum) + '"';
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has MD5", e);
    }
  }
}
