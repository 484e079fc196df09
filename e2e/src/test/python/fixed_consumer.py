"""Runs the recipe of release 0.5 on a topic, as it was and with the release notes' fix."""

import io
import os
import re
import sys
from pathlib import Path

import fastavro

sys.path.insert(0, "examples/python")
import capi_topics

# MachineObserved, ClusterObserved and ClusterDesired, as asyncapi.yaml of 0.5 has them.
RELEASED = ["a06732ad25973ee9", "827bd231968c8208", "1a80bd472bd75b77"]


def agrees(old, written):
    """Whether the fields that both records have are equal."""
    if isinstance(old, dict) and isinstance(written, dict):
        return all(agrees(old[field], written[field]) for field in old.keys() & written.keys())
    if isinstance(old, list) and isinstance(written, list):
        return len(old) == len(written) and all(map(agrees, old, written))
    return old == written


kafka = {"bootstrap.servers": os.environ["KAFKA"]}
codec = capi_topics.Codec(kafka)
schemas = {schema["name"]: schema for schema in map(codec.schema, RELEASED)}
setup, fix = re.findall(r"```python\n(.*?)```", Path(sys.argv[2]).read_text("utf-8"), re.S)
consumer = {"io": io, "fastavro": fastavro}
exec(setup.replace("HOST:PORT", os.environ["KAFKA"]), consumer)
fixed = broken = 0
for message in capi_topics.read(kafka, sys.argv[1]):
    value = message.value()
    schema = schemas.get(codec.schema(value[2:10][::-1].hex())["name"])
    if schema is None:
        continue
    consumer.update(value=value, schema=schema)
    exec(fix, consumer)
    event = consumer["event"]
    assert event.keys() == {field["name"] for field in schema["fields"]}, message.key()
    assert agrees(event, codec.decode(value)), message.key()
    fixed += 1
    try:
        broken += fastavro.schemaless_reader(io.BytesIO(value[10:]), schema) != event
    except Exception:
        broken += 1
print(f"{fixed} read with the fix, {broken} wrong without it")
