"""Prints a line for each milestone of each cluster: first the earlier ones, then each new one."""

import sys

import capi_topics


def news(messages, codec):
    """Yields each line once, although records repeat their milestones and may be delivered twice."""
    newest = {}
    deleted = set()
    for message in messages:
        if message.value() is None:
            uid = dict(message.headers() or []).get("capi-deleted-uid", b"").decode()
            if uid and uid not in deleted:
                deleted.add(uid)
                namespace, _, _, name = message.key().decode().split("/")
                yield f"{namespace}/{name} Deleted"
            continue
        try:
            cluster = codec.decode(message.value())
        except (ValueError, EOFError, IndexError) as failure:
            print(f"Skipped the record {message.key()}: {failure}", file=sys.stderr)
            continue
        meta = cluster["meta"]
        uid = meta["uid"]
        for milestone in cluster.get("milestones", []):
            if uid not in deleted and (uid not in newest or milestone["at"] > newest[uid]):
                newest[uid] = milestone["at"]
                line = f"{meta['namespace']}/{meta['name']} {milestone['reason']}"
                if milestone["toVersion"]:
                    line += f" from {milestone['fromVersion']} to {milestone['toVersion']}"
                yield line


def main():
    parser = capi_topics.options(__doc__)
    parser.add_argument("--once", action="store_true", help="stop at the end of the topic")
    parser.add_argument("--topic", default="capi.cluster.observed.v1")
    arguments = parser.parse_args()
    kafka = capi_topics.connection(arguments)
    messages = capi_topics.read(kafka, arguments.topic, follow=not arguments.once)
    for line in news(messages, capi_topics.Codec(kafka)):
        print(line, flush=True)


if __name__ == "__main__":
    capi_topics.run(main)
