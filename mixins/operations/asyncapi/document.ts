/** AsyncAPI 3.0 documentation of the events, generated from the contracts: complete, or for one service. */

import { EVENTS_EXCHANGE, HEADER, mainQueueName } from "../../amqp/names.ts";
import { matches } from "../../consumer/handler.ts";
import type { Contract, EventDef, Version } from "../../contracts/contract.ts";
import { namesOf } from "../../util/values/tables.ts";
import { type JsonObject, plainSchema } from "./json-schema.ts";
import { namedSchemas, pascalCase, schemaRef } from "./named-schemas.ts";

export interface CatalogueEvent {
  type: string;
  owner: string;
  def: EventDef;
  /** Services whose bindings match it. */
  consumers: string[];
}

/** All events with their owners and consumers, sorted by name. */
export function catalogue(contracts: readonly Contract[]): CatalogueEvent[] {
  return contracts
    .flatMap((contract) =>
      Object.entries(contract.events).map(([type, def]) => ({
        type,
        owner: contract.service,
        def,
        consumers: consumersOf(contracts, type),
      })),
    )
    .sort((a, b) => a.type.localeCompare(b.type));
}

const consumersOf = (contracts: readonly Contract[], type: string): string[] =>
  contracts
    .filter(({ consumes }) => consumes.some((pattern) => matches(pattern, type)))
    .map(({ service }) => service);

export interface AsyncApiOptions {
  /** Restricts the document to what this service publishes and consumes. */
  service?: string | undefined;
  title?: string | undefined;
  description?: string | undefined;
  /** Of the document. Default: `1`. */
  version?: string;
  /** Default: `localhost:5672`. */
  host?: string;
  /** Default: `/`. */
  vhost?: string;
  /** Default: `app.events`. */
  exchange?: string;
}

export function asyncApiOf(
  contracts: readonly Contract[],
  options: AsyncApiOptions = {},
): JsonObject {
  const {
    service,
    host = "localhost:5672",
    vhost = "/",
    exchange = EVENTS_EXCHANGE,
  } = options;
  const concerns = (name: string): boolean => service === undefined || service === name;
  const events = catalogue(contracts).filter(
    ({ owner, consumers }) => concerns(owner) || consumers.some(concerns),
  );
  return {
    asyncapi: "3.0.0",
    info: {
      title: options.title ?? (service === undefined ? "Events" : `Events of ${service}`),
      version: options.version ?? "1",
      description:
        options.description ??
        `Events are published to the topic exchange ${exchange} with the event type as routing key. They are delivered at least once.`,
    },
    servers: {
      broker: {
        host,
        protocol: "amqp",
        pathname: `/${encodeURIComponent(vhost)}`,
        description: "RabbitMQ with the vhost for events.",
      },
    },
    defaultContentType: "application/json",
    channels: Object.fromEntries(
      events.map((event) => [event.type, channel(event, exchange, vhost)]),
    ),
    operations: Object.fromEntries(
      events.flatMap((event) => operations(event, contracts, concerns)),
    ),
    components: {
      messages: Object.fromEntries(events.flatMap(messages)),
      schemas: { EventHeaders: HEADERS, ...Object.fromEntries(events.flatMap(schemas)) },
    },
  };
}

const versionsOf = (def: EventDef): Version[] => namesOf(def.versions);
const messageName = (type: string, version: Version): string => `${type}.${version}`;

function channel(
  { type, def, owner }: CatalogueEvent,
  exchange: string,
  vhost: string,
): JsonObject {
  return {
    address: type,
    description: `Published by ${owner}.`,
    messages: Object.fromEntries(
      versionsOf(def).map((version) => [
        version,
        { $ref: `#/components/messages/${messageName(type, version)}` },
      ]),
    ),
    bindings: {
      amqp: {
        is: "routingKey",
        exchange: {
          name: exchange,
          type: "topic",
          durable: true,
          autoDelete: false,
          vhost,
        },
        bindingVersion: "0.3.0",
      },
    },
  };
}

function operations(
  { type, owner, def, consumers }: CatalogueEvent,
  contracts: readonly Contract[],
  concerns: (service: string) => boolean,
): [string, JsonObject][] {
  const channelRef = { $ref: `#/channels/${type}` };
  const ref = (version: Version): JsonObject => ({
    $ref: `#/channels/${type}/messages/${version}`,
  });
  const send: [string, JsonObject] = [
    `${owner}.send.${type}`,
    {
      action: "send",
      channel: channelRef,
      messages: [ref(def.current)],
      summary: `${owner} publishes it`,
      bindings: {
        amqp: {
          deliveryMode: 2,
          mandatory: true,
          timestamp: true,
          bindingVersion: "0.3.0",
        },
      },
    },
  ];
  const receives = consumers.filter(concerns).map((consumer): [string, JsonObject] => {
    const patterns =
      contracts
        .find(({ service }) => service === consumer)
        ?.consumes.filter((pattern) => matches(pattern, type)) ?? [];
    const summary = `Received through ${mainQueueName(consumer)} (bound by ${patterns.join(", ")})`;
    return [
      `${consumer}.receive.${type}`,
      {
        action: "receive",
        channel: channelRef,
        messages: versionsOf(def).map(ref),
        summary,
      },
    ];
  });
  return concerns(owner) ? [send, ...receives] : receives;
}

function messages({ type, def }: CatalogueEvent): [string, JsonObject][] {
  return versionsOf(def).map((version) => [
    messageName(type, version),
    {
      name: type,
      title: `${type} ${version}`,
      summary:
        version === def.current ? "Current version." : "Older version, still accepted.",
      contentType: "application/json",
      headers: schemaRef("EventHeaders"),
      payload: schemaRef(schemaName(type, version)),
    },
  ]);
}

const schemaName = (type: string, version: Version): string =>
  pascalCase(`${type}.${version}`);

const schemas = ({ type, def }: CatalogueEvent): [string, JsonObject][] =>
  versionsOf(def).flatMap((version) =>
    namedSchemas(schemaName(type, version), envelopeSchema(type, version, def)),
  );

const time: JsonObject = { type: "string", format: "date-time" };

/** The schema of the envelope with this payload. */
export function envelopeSchema(
  type: string,
  version: Version,
  def: EventDef,
): JsonObject {
  return {
    type: "object",
    required: ["eventId", "version", "eventType", "timestamp", "payload"],
    properties: {
      eventId: { type: "string", format: "uuid" },
      version: { const: version },
      eventType: { const: type },
      timestamp: time,
      payload: plainSchema(def.versions[version]?.schema ?? {}),
    },
  };
}

const HEADERS: JsonObject = {
  type: "object",
  properties: {
    [HEADER.causationId]: {
      type: "string",
      format: "uuid",
      description: "Id of the event that directly caused this one.",
    },
    [HEADER.actorId]: {
      type: "string",
      description: "A user's id, or system:<service>.",
    },
    [HEADER.aggregateId]: { type: "string" },
    [HEADER.aggregateVersion]: {
      type: "integer",
      description: "Compare it before overwriting data; a higher version is newer.",
    },
    [HEADER.traceparent]: { type: "string" },
  },
};
