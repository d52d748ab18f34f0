/** Tracks whether the server is reachable, judging by whether the console's requests get a response. */

/**
 * When the connection was lost, in milliseconds since 1970. It is undefined while the server responds.
 * @type {number | undefined}
 */
let lostAt;
/** @type {Set<() => void>} */
const listeners = new Set();

/** Thrown when a request gets no response from the server. */
export class ConnectionError extends Error {
  constructor() {
    super("The server does not answer.");
  }
}

/** @param {number | undefined} time */
function setLostAt(time) {
  const hasChanged = (time === undefined) !== (lostAt === undefined);
  lostAt = time;
  if (hasChanged) for (const listener of listeners) listener();
}

export const connection = {
  get lostAt() {
    return lostAt;
  },
  /** @param {() => void} listener called when the connection is lost or restored */
  onChange(listener) {
    listeners.add(listener);
  },
  lose() {
    setLostAt(lostAt ?? Date.now());
  },
  /**
   * Works like `fetch`, and also records whether the server responded.
   * @param {string} url
   * @param {RequestInit} [options]
   */
  async fetch(url, options) {
    try {
      const response = await fetch(url, options);
      setLostAt(undefined);
      return response;
    } catch {
      if (!options?.signal?.aborted) connection.lose();
      throw new ConnectionError();
    }
  },
};
