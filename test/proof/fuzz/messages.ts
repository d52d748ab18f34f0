/** Generates messages for the decoder and the consumers: valid messages, damaged messages, and random bytes. */
import type { Arbitrary } from "fast-check";
import * as fc from "fast-check";
import { newId } from "#backbone/basics";
import type { Registry } from "#backbone/contracts";
import { HEADER } from "#backbone/operations";
import type { KnownEvent } from "../../../mixins/base/contracts/registry.ts";
import type { Schema } from "./operations.ts";
import { hostileText, hostileValue, resolvePlaceholders, validValues } from "./values.ts";

export interface FuzzMessage {
  content: Buffer;
  headers: Record<string, unknown>;
  properties: Record<string, unknown>;
  /** Whether the message is undamaged, so that the decoder must accept it. */
  isIntact: boolean;
}

/** Returns a generator of intact and damaged messages, based on all versions of the registry's events. */
export function randomMessages(registry: Registry): Arbitrary<FuzzMessage> {
  const envelope = fc.oneof(...registry.events().flatMap(randomEnvelopes));
  const content = fc.oneof(
    {
      weight: 3,
      arbitrary: envelope.map((event) => ({
        content: toJsonBytes(event),
        isIntact: true,
      })),
    },
    {
      weight: 4,
      arbitrary: fc
        .tuple(envelope, fc.array(change, { minLength: 1, maxLength: 3 }))
        .map(applyChanges),
    },
    {
      weight: 3,
      arbitrary: fc
        .tuple(envelope, fc.array(damage, { minLength: 1, maxLength: 4 }))
        .map(applyDamages),
    },
    { weight: 1, arbitrary: noise.map((bytes) => ({ content: bytes, isIntact: false })) },
  );
  return fc
    .tuple(content, headers, properties)
    .map(([body, messageHeaders, messageProperties]) => ({
      ...body,
      headers: messageHeaders,
      properties: messageProperties,
    }));
}

type Envelope = Record<string, unknown>;

function randomEnvelopes({ type, def }: KnownEvent): Arbitrary<Envelope>[] {
  return Object.entries(def.versions).map(([version, { schema }]) =>
    validValues(schema as Schema).map((payload) => ({
      eventId: newId(),
      version,
      eventType: type,
      timestamp: new Date().toISOString(),
      payload: resolvePlaceholders(payload, () => newId()),
    })),
  );
}

const toJsonBytes = (value: unknown): Buffer => Buffer.from(JSON.stringify(value) ?? "");

/**
 * A random change of a message's JSON. It replaces, drops or adds a field in the envelope or, with `inPayload`, in the
 * payload.
 */
const change = fc.record({
  inPayload: fc.boolean(),
  do: fc.constantFrom("replace", "drop", "add"),
  fieldIndex: fc.nat(20),
  name: fc.oneof(
    fc.constantFrom("__proto__", "constructor", "$set", "a.b", "extra", "version"),
    hostileText,
  ),
  value: hostileValue,
});
type Change = typeof change extends Arbitrary<infer C> ? C : never;

function applyChanges([envelope, changes]: [Envelope, Change[]]): {
  content: Buffer;
  isIntact: boolean;
} {
  let current = envelope;
  for (const fieldChange of changes) {
    const { payload } = current;
    const isInPayload =
      fieldChange.inPayload &&
      typeof payload === "object" &&
      payload !== null &&
      !Array.isArray(payload);
    current = isInPayload
      ? { ...current, payload: applyChange(payload as Envelope, fieldChange) }
      : applyChange(current, fieldChange);
  }
  return { content: toJsonBytes(current), isIntact: false };
}

function applyChange(
  target: Envelope,
  { do: operation, fieldIndex, name, value }: Change,
): Envelope {
  const entries = Object.entries(target);
  const key =
    operation === "add" ? name : entries[fieldIndex % Math.max(1, entries.length)]?.[0];
  const otherEntries = entries.filter(([entryKey]) => entryKey !== key);
  return Object.fromEntries(
    operation === "drop" || key === undefined
      ? otherEntries
      : [...otherEntries, [key, value]],
  );
}

/** A random corruption of a message's bytes, as a faulty connection or program might cause. */
const damage = fc.record({
  do: fc.constantFrom("flip", "cut", "insert", "repeat", "truncate"),
  at: fc.nat(1_000_000),
  length: fc.integer({ min: 1, max: 40 }),
  byte: fc.nat(255),
});
type Damage = typeof damage extends Arbitrary<infer D> ? D : never;

function applyDamages([envelope, damages]: [Envelope, Damage[]]): {
  content: Buffer;
  isIntact: boolean;
} {
  return { content: damages.reduce(damageBytes, toJsonBytes(envelope)), isIntact: false };
}

function damageBytes(
  bytes: Buffer,
  { do: operation, at: offset, length, byte }: Damage,
): Buffer {
  const position = bytes.length === 0 ? 0 : offset % bytes.length;
  const [head, tail] = [bytes.subarray(0, position), bytes.subarray(position)];
  if (operation === "truncate") return head;
  if (operation === "cut") return Buffer.concat([head, tail.subarray(length)]);
  if (operation === "insert")
    return Buffer.concat([head, Buffer.alloc(length, byte), tail]);
  if (operation === "repeat")
    return Buffer.concat([head, tail.subarray(0, length), tail]);
  const copy = Buffer.from(bytes);
  if (copy.length > 0) copy[position] = byte;
  return copy;
}

const noise: Arbitrary<Buffer> = fc.oneof(
  fc.uint8Array({ maxLength: 300 }).map((bytes) => Buffer.from(bytes)),
  hostileValue.map(toJsonBytes),
  fc
    .constantFrom("[", '{"a":')
    .chain((unit) =>
      fc.integer({ min: 100, max: 20_000 }).map((n) => Buffer.from(unit.repeat(n))),
    ),
  fc.constantFrom(
    Buffer.alloc(0),
    Buffer.from("\ufeff{}"),
    Buffer.alloc(300_000, "x"),
    Buffer.from([0xc3, 0x28]),
  ),
);

/** Random header values, limited to the types that AMQP can carry. */
const headerValue = fc.oneof(
  hostileText.map((text) => text.slice(0, 200)),
  fc.constantFrom(null, true, 0, 1, 6, -1, 1.5, 2 ** 40, new Date(0)),
  fc.array(fc.integer(), { maxLength: 3 }),
  fc.record({
    reason: fc.constantFrom("delivery_limit", "expired"),
    queue: hostileText.map((text) => text.slice(0, 50)),
  }),
);
/**
 * The library's own header names. The dead letter id is left out, because it would attribute the failure to another
 * message. The delivery count is left out too.
 */
const ourHeaders = Object.values(HEADER).filter(
  (name) => name !== HEADER.deadLetter && name !== HEADER.deliveryCount,
);
const headerName = fc.oneof(
  fc.constantFrom(...ourHeaders, "x-death"),
  fc.stringMatching(/^[a-z-]{1,20}$/),
);
const headers = fc.oneof(
  { weight: 2, arbitrary: fc.constant({}) },
  {
    weight: 1,
    arbitrary: fc.dictionary(headerName, headerValue, {
      maxKeys: 4,
      noNullPrototype: true,
    }),
  },
);
const shortText = hostileText.map((text) => Buffer.from(text).subarray(0, 60).toString());
const properties = fc.record(
  {
    messageId: shortText,
    type: shortText,
    correlationId: shortText,
    appId: shortText,
    contentType: shortText,
    timestamp: fc.nat(),
  },
  { requiredKeys: [], noNullPrototype: true },
);
