"""Reads and writes the records of Cluster API on Kafka. See docs/guide/events.md."""

import argparse
import io
import json
import sys

import fastavro
from confluent_kafka import (OFFSET_BEGINNING, Consumer, KafkaError, KafkaException,
                             TopicPartition)

MARKER = b"\xc3\x01"
TIMEOUT = 30


def options(description):
    """Returns a parser with the options for the connection to Kafka."""
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("-b", "--broker", default="127.0.0.1:19092")
    parser.add_argument("-X", dest="settings", action="append", default=[], metavar="KEY=VALUE",
                        help="a setting of librdkafka, such as security.protocol=ssl")
    parser.add_argument("--kafka-prefix", default="", metavar="PREFIX",
                        help="the management plane's capi.kafka.prefix, such as staging.")
    return parser


class Connection(dict):
    """The settings of librdkafka, and the prefix of the management plane's topics."""

    prefix = ""


def connection(arguments):
    settings = dict(setting.split("=", 1) for setting in arguments.settings)
    kafka = Connection({"bootstrap.servers": arguments.broker, **settings})
    kafka.prefix = getattr(arguments, "kafka_prefix", "")
    return kafka


def prefixed(kafka, name):
    """The name in Kafka of a topic or a consumer group."""
    return getattr(kafka, "prefix", "") + name


def run(main):
    """Runs a program, and prints a Kafka error as one line."""
    try:
        sys.exit(main())
    except KafkaException as failure:
        sys.exit(f"Kafka: {failure.args[0].str()}")
    except KeyboardInterrupt:
        sys.exit(130)


def open_topic(kafka, topic, only_new=False):
    """Returns a consumer of all partitions, which commits no offsets. It adds the prefix."""
    topic = prefixed(kafka, topic)
    consumer = Consumer({"group.id": prefixed(kafka, "capi-examples"), "enable.auto.commit": False,
                         "enable.partition.eof": True, **kafka})
    found = consumer.list_topics(topic, TIMEOUT).topics[topic]
    if found.error:
        raise KafkaException(found.error)
    partitions = [TopicPartition(topic, number, OFFSET_BEGINNING) for number in found.partitions]
    if only_new:
        for partition in partitions:
            partition.offset = consumer.get_watermark_offsets(partition, TIMEOUT)[1]
    consumer.assign(partitions)
    return consumer


def is_end(message):
    """Whether the message only marks the end of a partition. Raises any other error."""
    if message.error() and message.error().code() != KafkaError._PARTITION_EOF:
        raise KafkaException(message.error())
    return bool(message.error())


def read(kafka, topic, follow=False):
    """Yields a topic's messages from its beginning."""
    consumer = open_topic(kafka, topic)
    unread = {partition.partition for partition in consumer.assignment()}
    try:
        while follow or unread:
            message = consumer.poll(1)
            if message is None:
                continue
            if is_end(message):
                unread.discard(message.partition())
            else:
                yield message
    finally:
        consumer.close()


class Codec:
    """Avro's single-object encoding, with the schemas on capi.schemas.v1."""

    def __init__(self, kafka):
        self.kafka = kafka
        self.texts = {}
        self.schemas = {}

    def schema(self, fingerprint):
        if fingerprint not in self.texts:
            # A writer publishes a new schema before its first record.
            self.texts = {message.key().decode(): message.value()
                          for message in read(self.kafka, "capi.schemas.v1")}
        if fingerprint not in self.texts:
            raise ValueError(f"capi.schemas.v1 lacks the schema {fingerprint}")
        if fingerprint not in self.schemas:
            self.schemas[fingerprint] = fastavro.parse_schema(json.loads(self.texts[fingerprint]))
        return self.schemas[fingerprint]

    def decode(self, value):
        """The record as it was written. A record of an older release lacks the newer fields."""
        if not value.startswith(MARKER):
            raise ValueError("the value is not in Avro's single-object encoding")
        # A value has the fingerprint's lowest byte first, and a schema's key has it last.
        schema = self.schema(value[2:10][::-1].hex())
        return fastavro.schemaless_reader(io.BytesIO(value[10:]), schema)

    def encode(self, fingerprint, record):
        body = io.BytesIO()
        fastavro.schemaless_writer(body, self.schema(fingerprint), record)
        return MARKER + bytes.fromhex(fingerprint)[::-1] + body.getvalue()
