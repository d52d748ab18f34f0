"""The outbox of the service `visits`, and the process that publishes it.

    AMQP_URL=... MONGO_URL=mongodb://host/visits?replicaSet=rs0 python publisher.py

If RabbitMQ has several hosts, set AMQP_URLS to their URLs, separated by commas.
"""

import json
import logging
import os
import re
import time
import uuid
from datetime import datetime, timezone

import pika
from pika.adapters.blocking_connection import BlockingChannel
from pika.adapters.utils.connection_workflow import AMQPConnectorException
from pymongo import MongoClient
from pymongo.client_session import ClientSession
from pymongo.database import Database
from pymongo.errors import ConnectionFailure

SERVICE = os.environ.get("SERVICE", "visits")
ACCESS_REFUSED = 403
# pika does not wrap a failed DNS lookup or a handshake that times out in an AMQPError.
OUTAGES = (pika.exceptions.AMQPError, AMQPConnectorException, OSError, ConnectionFailure)

log = logging.getLogger(SERVICE)


def connect() -> pika.BlockingConnection:
    """Tries the RabbitMQ hosts in turn, so that the service keeps working while one is down."""
    urls = os.environ.get("AMQP_URLS") or os.environ["AMQP_URL"]
    hosts = re.split(r",(?=amqps?://)", urls)
    return pika.BlockingConnection([pika.URLParameters(url) for url in hosts])


def add_to_outbox(
    db: Database, session: ClientSession, event_type: str, payload: dict, caused_by: str
) -> None:
    """Call it in the transaction of the change: the event then exists if and only if the change does."""
    now = datetime.now(timezone.utc)
    envelope = {
        "eventId": str(uuid.uuid4()),
        "version": "v1",
        "eventType": event_type,
        "timestamp": now.isoformat(timespec="milliseconds").replace("+00:00", "Z"),
        "payload": payload,
    }
    row = {"type": event_type, "body": json.dumps(envelope), "causedBy": caused_by, "at": now}
    db.outbox.insert_one({"_id": envelope["eventId"], **row}, session=session)


def publish(db: Database, channel: BlockingChannel, row: dict) -> None:
    """A crash between the confirm and the deletion sends the event twice, which inboxes absorb."""
    properties = pika.BasicProperties(
        content_type="application/json",
        delivery_mode=pika.DeliveryMode.Persistent,
        message_id=row["_id"],
        type=row["type"],
        app_id=SERVICE,
        headers={"x-causation-id": row["causedBy"]},
    )
    try:
        channel.basic_publish("app.events", row["type"], row["body"], properties, mandatory=True)
    except (pika.exceptions.UnroutableError, pika.exceptions.ChannelClosedByBroker) as error:
        if getattr(error, "reply_code", ACCESS_REFUSED) == ACCESS_REFUSED:
            # Set aside, so that it does not block the others. Removing `failed` sends it again.
            db.outbox.update_one({"_id": row["_id"]}, {"$set": {"failed": repr(error)}})
        raise
    db.outbox.delete_one({"_id": row["_id"]})


def relay(db: Database) -> None:
    db.outbox.create_index("at")
    with connect() as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        while True:
            rows = list(db.outbox.find({"failed": None}).sort("at").limit(100))
            for row in rows:
                publish(db, channel, row)
            if not rows:
                connection.sleep(0.2)


if __name__ == "__main__":
    logging.basicConfig(level=logging.WARNING)
    # With majority reads, no event is published whose change may still be rolled back.
    client = MongoClient(os.environ["MONGO_URL"], readConcernLevel="majority")
    while True:
        try:
            relay(client.get_default_database())
        except OUTAGES as outage:
            log.warning("%r; connecting again", outage)
        time.sleep(2)
