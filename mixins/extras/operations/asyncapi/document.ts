/** Generates an AsyncAPI 3.0 document from the contracts. It describes the events of all services, or of one service. */

import { EVENTS_EXCHANGE, HEADER, mainQueueName } from "../../../base/amqp/names.ts";
import type { Contract, EventDef, Version } from "../../../base/contracts/contract.ts";
import { typedKeys } from "../../../base/util/values/records.ts";
import { matches } from "../../../consumer/handler.ts";
import { type JsonObject, plainSchema } from "./json-schema.ts";
import { extractNamedSchemas, pascalCase, schemaRef } from "./named-schemas.ts";

export interface CatalogueEvent {
  type: string;
  owner: string;
  def: EventDef;
  /** The services that subscribe to this event type. */
  consumers: string[];
}

/**
 * Returns all event types that the contracts declare, sorted by name, each with its publishing service and its
 * consumers.
 */
export function listCatalogueEvents(contracts: readonly Contract[]): CatalogueEvent[] {
  return contracts
    .flatMap((contract) =>
      Object.entries(contract.events).map(([type, def]) => ({
        type,
        owner: contract.service,
        def,
        consumers: findConsumers(contracts, type),
      })),
    )
    .sort((a, b) => a.type.localeCompare(b.type));
}

const findConsumers = (contracts: readonly Contract[], type: string): string[] =>
  contracts
    .filter(({ consumes }) => consumes.some((pattern) => matches(pattern, type)))
    .map(({ service }) => service);

export interface AsyncApiOptions {
  /** Restricts the document to what this service publishes and consumes. */
  service?: string | undefined;
  title?: string | undefined;
  description?: string | undefined;
  /** The version of the document. Default: `1`. */
  version?: string;
  /** RabbitMQ's host and port. Default: `localhost:5672`. */
  host?: string;
  /** RabbitMQ's virtual host. Default: `/`. */
  vhost?: string;
  /** The exchange to which events are published. Default: `app.events`. */
  exchange?: string;
}

/** Returns an AsyncAPI 3.0 document that describes the events of the given contracts. */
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
  const isIncluded = (name: string): boolean => service === undefined || service === name;
  const events = listCatalogueEvents(contracts).filter(
    ({ owner, consumers }) => isIncluded(owner) || consumers.some(isIncluded),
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
      events.map((event) => [event.type, buildChannel(event, exchange, vhost)]),
    ),
    operations: Object.fromEntries(
      events.flatMap((event) => buildOperations(event, contracts, isIncluded)),
    ),
    components: {
      messages: Object.fromEntries(events.flatMap(buildMessages)),
      schemas: {
        EventHeaders: HEADERS,
        ...Object.fromEntries(events.flatMap(buildSchemas)),
      },
    },
  };
}

const listVersions = (def: EventDef): Version[] => typedKeys(def.versions);
const messageName = (type: string, version: Version): string => `${type}.${version}`;

function buildChannel(
  { type, def, owner }: CatalogueEvent,
  exchange: string,
  vhost: string,
): JsonObject {
  return {
    address: type,
    description: `Published by ${owner}.`,
    messages: Object.fromEntries(
      listVersions(def).map((version) => [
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

function buildOperations(
  { type, owner, def, consumers }: CatalogueEvent,
  contracts: readonly Contract[],
  isIncluded: (service: string) => boolean,
): [string, JsonObject][] {
  const channelRef = { $ref: `#/channels/${type}` };
  const ref = (version: Version): JsonObject => ({
    $ref: `#/channels/${type}/messages/${version}`,
  });
  const sendOperation: [string, JsonObject] = [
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
  const receiveOperations = consumers
    .filter(isIncluded)
    .map((consumer): [string, JsonObject] => {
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
          messages: listVersions(def).map(ref),
          summary,
        },
      ];
    });
  return isIncluded(owner) ? [sendOperation, ...receiveOperations] : receiveOperations;
}

function buildMessages({ type, def }: CatalogueEvent): [string, JsonObject][] {
  return listVersions(def).map((version) => [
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

const buildSchemas = ({ type, def }: CatalogueEvent): [string, JsonObject][] =>
  listVersions(def).flatMap((version) =>
    extractNamedSchemas(schemaName(type, version), envelopeSchema(type, version, def)),
  );

const TIME_SCHEMA: JsonObject = { type: "string", format: "date-time" };

/**
 * Returns the JSON Schema of a whole message: the event's id, type, version and timestamp, and the payload of this
 * version.
 */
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
      timestamp: TIME_SCHEMA,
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
