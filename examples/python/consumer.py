"""The service `visits` plans a visit for every new ticket: inbox, retries and dead letters.

    AMQP_URL=... MONGO_URL=mongodb://host/visits?replicaSet=rs0 python consumer.py

If RabbitMQ has several hosts, set AMQP_URLS to their URLs, separated by commas.
"""

import json
import logging
import os
import time
import uuid
from datetime import datetime, timezone

import pika
from pika.adapters.blocking_connection import BlockingChannel
from pymongo import MongoClient, WriteConcern
from pymongo.client_session import ClientSession
from pymongo.database import Database
from pymongo.errors import ConnectionFailure
from pymongo.read_concern import ReadConcern

from publisher import OUTAGES, add_to_outbox, connect

SERVICE = os.environ.get("SERVICE", "visits")
# Where a copy goes after the first to fifth failure.
RETRY_QUEUES = [f"{SERVICE}.q", *(f"{SERVICE}.retry.{s}s" for s in (1, 2, 4, 8))]
# A copy must not carry what the broker sets or routes by.
BROKER_HEADERS = {"x-death", "x-delivery-count", "x-acquired-count", "CC", "BCC"}

log = logging.getLogger(SERVICE)


class Failure(Exception):
    """Operators see the code, and can replay all dead letters that share it."""

    def __init__(self, code: str, message: str, final: bool = False) -> None:
        super().__init__(message)
        self.code = code
        self.final = final


def plan_visit(db: Database, session: ClientSession, event: dict) -> None:
    """May run several times, so it only writes to the database."""
    ticket = event["payload"]
    if db.closed_buildings.find_one({"_id": ticket["buildingId"]}, session=session):
        raise Failure("BUILDING_CLOSED", "No visits are planned in this building.")
    visit = {"visitId": str(uuid.uuid4()), "ticketId": ticket["ticketId"]}
    db.visits.insert_one({"_id": visit["visitId"], **visit}, session=session)
    add_to_outbox(db, session, "visit.planned", visit, caused_by=event["eventId"])


HANDLERS = {"ticket.created": {"v1": plan_visit, "v2": plan_visit}}


def read(body: bytes) -> dict:
    try:
        event = json.loads(body)
    except (ValueError, RecursionError):
        raise Failure("NOT_JSON", "The body is not JSON.", final=True) from None
    fields = {"eventId": str, "eventType": str, "version": str, "payload": dict}
    for name, kind in fields.items():
        if not isinstance(event, dict) or not isinstance(event.get(name), kind):
            raise Failure("NO_ENVELOPE", f"{name} is missing.", final=True)
    return event


def handle_once(db: Database, event: dict) -> None:
    versions = HANDLERS.get(event["eventType"])
    if versions is None:
        return  # A wildcard also brings events that this service does not need.
    handler = versions.get(event["version"])
    if handler is None:
        raise Failure("UNKNOWN_VERSION", f"No handler for {event['version']}.", final=True)

    def work(session: ClientSession) -> None:
        # Of two copies at the same time, one conflicts, starts again and finds the entry.
        entry = {"_id": event["eventId"].lower()}
        if db.inbox.find_one(entry, session=session) is None:
            db.inbox.insert_one({**entry, "at": datetime.now(timezone.utc)}, session=session)
            handler(db, session, event)

    with db.client.start_session() as session:
        session.with_transaction(work, ReadConcern("snapshot"), WriteConcern("majority"))


def send(channel: BlockingChannel, key: str, body: bytes, properties) -> None:
    """Returns after the broker's confirm, and raises if no queue has taken the message."""
    properties.delivery_mode = pika.DeliveryMode.Persistent.value
    channel.basic_publish(f"{SERVICE}.direct", key, body, properties, mandatory=True)


def send_on(channel: BlockingChannel, body: bytes, properties, error: Exception) -> None:
    """Sends a copy of a failed message to the next retry queue, or to the dead letters."""
    headers = {k: v for k, v in (properties.headers or {}).items() if k not in BROKER_HEADERS}
    before = headers.get("x-attempt")
    attempt = before + 1 if isinstance(before, int) and before > 0 else 1
    failure = error if isinstance(error, Failure) else Failure(type(error).__name__, str(error))
    properties.headers = {
        "x-first-failed-at": datetime.now(timezone.utc).isoformat(),
        **headers,
        "x-attempt": attempt,
        "x-error-code": failure.code,
        "x-error-message": str(failure)[:500],
    }
    # RabbitMQ refuses another login's user_id, and an expiration would cut the delay short.
    properties.user_id = properties.expiration = None
    is_dead = failure.final or attempt > len(RETRY_QUEUES)
    queue = f"{SERVICE}.dlq" if is_dead else RETRY_QUEUES[attempt - 1]
    log.warning("%s: %s, sent to %s", properties.message_id, failure.code, queue)
    send(channel, queue, body, properties)


def receive(db: Database, channel: BlockingChannel, method, properties, body: bytes) -> None:
    try:
        event = read(body)
        # The broker has checked the sender's right to the routing key, not to the body.
        if method.exchange == "app.events" and method.routing_key != event["eventType"]:
            raise Failure("CONTRACT_VIOLATED", "The routing key is another type.", final=True)
        handle_once(db, event)
    except ConnectionFailure:
        raise  # An outage is not this message's failure.
    except Exception as error:
        send_on(channel, body, properties, error)
    else:
        if "x-dead-letter" in (properties.headers or {}):
            receipt = json.dumps({"eventId": event["eventId"]}).encode()
            send(channel, "handled", receipt, pika.BasicProperties())
    channel.basic_ack(method.delivery_tag)


def consume(db: Database) -> None:
    # No message is taken while the database is away, because each delivery counts to the limit of 20.
    db.inbox.create_index("at", expireAfterSeconds=90 * 24 * 3600)
    with connect() as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        channel.basic_qos(prefetch_count=10)
        for method, properties, body in channel.consume(f"{SERVICE}.q"):
            receive(db, channel, method, properties, body)


if __name__ == "__main__":
    logging.basicConfig(level=logging.WARNING)
    database = MongoClient(os.environ["MONGO_URL"]).get_default_database()
    while True:
        try:
            consume(database)
        except OUTAGES as outage:
            log.warning("%r; connecting again", outage)
        time.sleep(2)
