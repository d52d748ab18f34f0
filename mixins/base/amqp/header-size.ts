/**
 * Rejects oversized headers before they are sent, because they would close the connection that all services share.
 * amqplib 0.10 truncates headers after 64 KiB, and RabbitMQ rejects a frame that exceeds the negotiated size.
 */
import type { Channel } from "amqplib";
import { getField } from "../util/values/get-field.ts";

const MAX_ENCODED_BYTES = 64 * 1024;
/**
 * The space in the frame that is reserved for the other message properties: at most nine strings of 255 bytes, and some
 * numbers.
 */
const MAX_PROPERTIES_BYTES = 2_400;
/**
 * The bytes that are added to the size estimate for every header value. AMQP needs at most this many for a string's
 * type and length prefix, or for a whole number.
 */
const VALUE_OVERHEAD_BYTES = 9;

/**
 * Returns whether the headers may need more than `maxBytes` in AMQP's encoding. It uses no recursion, because another
 * application's headers can be nested deeper than the call stack allows.
 */
function isTooLarge(headers: unknown, maxBytes: number): boolean {
  const values = [headers];
  let bytes = 0;
  while (values.length > 0 && bytes <= maxBytes) {
    const value = values.pop();
    bytes += VALUE_OVERHEAD_BYTES;
    if (typeof value === "string" || Buffer.isBuffer(value))
      bytes += Buffer.byteLength(value);
    else if (typeof value === "object" && value !== null)
      for (const [name, member] of Object.entries(value)) {
        bytes += Buffer.byteLength(name);
        values.push(member);
      }
  }
  return bytes > maxBytes;
}

/**
 * Checks that the headers fit into one AMQP frame.
 * @throws RangeError if they are too large
 */
export function checkHeaderSize({ connection }: Channel, headers: unknown): void {
  const frameBytes = Number(getField(connection, "frameMax")) || Number.POSITIVE_INFINITY;
  const maxBytes = Math.min(MAX_ENCODED_BYTES, frameBytes - MAX_PROPERTIES_BYTES);
  if (isTooLarge(headers, maxBytes))
    throw new RangeError(`Its headers are too large; RabbitMQ takes ${maxBytes} bytes.`);
}
