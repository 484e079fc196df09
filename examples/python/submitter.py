"""Submits a manifest, and prints the result of each object. Exits with 1 unless all succeed."""

import argparse
import sys
import time
import uuid

from confluent_kafka import KafkaException, Producer

import capi_topics

# The fingerprint of ManifestSubmitted. Every release reads this schema.
SUBMITTED = "e134b7c1f5325082"
MANIFESTS = "capi.manifests.v1"


def new_producer(kafka):
    return Producer({
        "enable.idempotence": True,  # Retries keep their order.
        "partitioner": "murmur2_random",  # A key gets the same partition as from Java.
        "message.max.bytes": 3 << 20,
        **kafka})


def send(producer, key, value, topic=MANIFESTS):
    """Returns the partition and the offset of the record."""
    reports = []
    producer.produce(topic, value, key,
                     on_delivery=lambda _, message: reports.append(message))
    producer.flush()
    if reports[0].error():
        raise KafkaException(reports[0].error())
    return reports[0].partition(), reports[0].offset()


def await_results(consumer, codec, key, position, seconds):
    """Yields each result of the record once, until all have arrived."""
    deadline = time.monotonic() + seconds
    seen = set()
    while time.monotonic() < deadline:
        message = consumer.poll(1)
        if message is None or capi_topics.is_end(message) or message.key() != key.encode():
            continue
        result = codec.decode(message.value())
        if (result["partition"], result["offset"]) == position and result["index"] not in seen:
            seen.add(result["index"])
            yield result
            if len(seen) == result["total"]:
                return
    raise TimeoutError


def main():
    parser = capi_topics.options(__doc__)
    parser.add_argument("key", help="NAMESPACE/CLUSTER; submissions with one key keep their order")
    parser.add_argument("file", type=argparse.FileType(encoding="utf-8"))
    parser.add_argument("--id", default=str(uuid.uuid4()), help="the submission ID; a retry with the same ID changes nothing")
    parser.add_argument("--delete", action="store_true")
    parser.add_argument("--dry-run", action="store_true")
    parser.add_argument("--timeout", type=int, default=300, help="seconds to wait for the results")
    arguments = parser.parse_args()
    if arguments.key.count("/") != 1:
        parser.error("the key must be NAMESPACE/CLUSTER")
    kafka = capi_topics.connection(arguments)
    codec = capi_topics.Codec(kafka)
    value = codec.encode(SUBMITTED, {
        "id": arguments.id,
        "action": "DELETE" if arguments.delete else "APPLY",
        "manifest": arguments.file.read(),
        "namespace": arguments.key.split("/")[0],
        "dryRun": arguments.dry_run})

    # Open the consumer first, so that it misses no result.
    consumer = capi_topics.open_topic(kafka, "capi.manifests.results.v1", only_new=True)
    refused = False
    try:
        position = send(new_producer(kafka), arguments.key, value,
                        capi_topics.prefixed(kafka, MANIFESTS))
        for result in await_results(consumer, codec, arguments.key, position, arguments.timeout):
            refused |= result["outcome"] == "REFUSED"
            words = [result[field] for field in ("outcome", "kind", "name", "message")]
            print(f"{result['index'] + 1}/{result['total']}", *filter(None, words))
            for warning in result["warnings"]:
                print("Warning:", warning)
    except TimeoutError:
        sys.exit(f"Results are missing. To repeat safely, add --id {arguments.id}")
    finally:
        consumer.close()
    return int(refused)


if __name__ == "__main__":
    capi_topics.run(main)
