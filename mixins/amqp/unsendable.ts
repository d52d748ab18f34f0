/**
 * Finds headers that would end the connection, and with it the messages of all services: amqplib 0.10 cuts them off after
 * 64 KiB, and the broker refuses a frame that is larger than agreed.
 */
import type { Channel } from "amqplib";
import { partOf } from "../util/values/part-of.ts";

const ENCODER_BYTES = 64 * 1024;
/** The other properties are at most nine texts of 255 bytes, and some numbers. */
const PROPERTIES_BYTES = 2_400;
/** The type and the length of a value, or a whole number. */
const VALUE_BYTES = 9;

/** At least as many as its encoding has. */
function countBytes(value: unknown): number {
  if (typeof value === "string" || Buffer.isBuffer(value))
    return VALUE_BYTES + Buffer.byteLength(value);
  let bytes = VALUE_BYTES;
  if (typeof value === "object" && value !== null)
    for (const [name, member] of Object.entries(value))
      bytes += Buffer.byteLength(name) + countBytes(member);
  return bytes;
}

/** @throws RangeError */
export function checkSize({ connection }: Channel, headers: unknown): void {
  const frameBytes = Number(partOf(connection, "frameMax")) || Number.POSITIVE_INFINITY;
  const most = Math.min(ENCODER_BYTES, frameBytes - PROPERTIES_BYTES);
  const bytes = countBytes(headers);
  if (bytes > most)
    throw new RangeError(
      `Its headers have about ${bytes} bytes; RabbitMQ takes ${most}.`,
    );
}
