"""Decodes topics with a release's schema files alone, and compares with the writers' schemas.

Arguments: the directory of the release's programs, TOPIC,TOPIC..., and the schema files.
Prints the number of records of each type.
"""

import collections
import io
import os
import sys

import fastavro

programs, topics, *files = sys.argv[1:]
sys.path.insert(0, programs)
import capi_topics

released = {schema["name"]: schema for schema in map(fastavro.schema.load_schema, files)}
kafka = {"bootstrap.servers": os.environ["KAFKA"], "fetch.wait.max.ms": 10}
codec = capi_topics.Codec(kafka)
counts = collections.Counter()
for topic in topics.split(","):
    for message in capi_topics.read(kafka, topic):
        value = message.value()
        # The intake's topic has what clients wrote, and a tombstone has no value.
        if topic == "capi.manifests.v1" or value is None:
            continue
        name = codec.schema(value[2:10][::-1].hex())["name"]
        if name in released:
            read = fastavro.schemaless_reader(io.BytesIO(value[10:]), released[name])
            written = codec.decode(value)
            assert read == {field: written[field] for field in read}, (topic, message.key())
            counts[name] += 1
for name, count in sorted(counts.items()):
    print(name, count)
