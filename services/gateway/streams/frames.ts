/** The wire format of server-sent events. */

/** Formats one frame. The values must not contain line breaks, which holds for the output of `JSON.stringify`. */
const formatFrame = (fields: Readonly<Record<string, string | undefined>>): string =>
  `${Object.entries(fields)
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name}: ${value}\n`]))
    .join("")}\n`;

/**
 * Returns the frame for an event. When a client reconnects, it sends the last `id` back in the header `Last-Event-ID`.
 */
export const eventFrame = (id: string, event: { type: string }): string =>
  formatFrame({ id, event: event.type, data: JSON.stringify(event) });

/**
 * Returns the frame with the current value of one part of the console's Overview, or with the error that prevented
 * reading it.
 */
export const sampleFrame = (
  part: string,
  sample: { value: unknown } | { problem: object },
): string => formatFrame({ event: part, data: JSON.stringify(sample) });

/**
 * Returns the first frame of a stream, which tells the client that the stream is open.
 * @param id the position in the log of changes at which the stream starts
 * @param retryMs how long the client should wait before it reconnects
 */
export const readyFrame = (id: string, retryMs: number): string =>
  formatFrame({ retry: String(retryMs), id, event: "ready", data: "{}" });

/** Returns the frame that tells the client to reload its data, because events that it has missed were already deleted. */
export const gapFrame = (id: string): string =>
  formatFrame({ id, event: "gap", data: "{}" });

export type EndReason = "signed_out" | "token_expired" | "restart" | "unavailable";
export const endFrame = (reason: EndReason, retryMs: number): string =>
  formatFrame({ retry: String(retryMs), event: "end", data: JSON.stringify({ reason }) });

/**
 * Returns a heartbeat frame. It shows proxies that the connection is alive, and tells the client its current position
 * (`id`) in the log of changes.
 */
export const heartbeatFrame = (id: string): string => formatFrame({ id });
