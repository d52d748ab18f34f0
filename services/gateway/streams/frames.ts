/** The wire format of server-sent events. */

/** Fields must not contain line breaks, which JSON never does. */
const frame = (fields: Readonly<Record<string, string | undefined>>): string =>
  `${Object.entries(fields)
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name}: ${value}\n`]))
    .join("")}\n`;

/** Clients return `id` as Last-Event-ID when they reconnect. */
export const eventFrame = (id: string, event: { type: string }): string =>
  frame({ id, event: event.type, data: JSON.stringify(event) });

/** The current value of a part of the Overview, or why there is none. */
export const sampleFrame = (
  part: string,
  sample: { value: unknown } | { problem: object },
): string => frame({ event: part, data: JSON.stringify(sample) });

/** The stream is open and starts at this position. @param retryMs delay before clients reconnect */
export const readyFrame = (id: string, retryMs: number): string =>
  frame({ retry: String(retryMs), id, event: "ready", data: "{}" });

/** Missed entries were already deleted, so the client must reload. */
export const gapFrame = (id: string): string => frame({ id, event: "gap", data: "{}" });

export type EndReason = "signed_out" | "token_expired" | "restart" | "unavailable";
export const endFrame = (reason: EndReason, retryMs: number): string =>
  frame({ retry: String(retryMs), event: "end", data: JSON.stringify({ reason }) });

/** A heartbeat shows proxies that the connection is alive, and tells clients their current position. */
export const heartbeat = (id: string): string => frame({ id });
