/** Tracks whether the server responds, based on all requests. */

/**
 * Time of the first of a series of failed requests in milliseconds. undefined: the server responds. @type {number |
 * undefined}
 */
let lostAt;
/** @type {Set<() => void>} */
const hearers = new Set();

/** The server did not respond, so the page shows old data. */
export class ConnectionError extends Error {
  constructor() {
    super("The server does not answer.");
  }
}

/** @param {number | undefined} at */
function become(at) {
  const hasChanged = (at === undefined) !== (lostAt === undefined);
  lostAt = at;
  if (hasChanged) for (const hear of hearers) hear();
}

export const connection = {
  get lostAt() {
    return lostAt;
  },
  /** @param {() => void} hear called when the connection is lost or restored */
  onChange(hear) {
    hearers.add(hear);
  },
  lose() {
    become(lostAt ?? Date.now());
  },
  /** `fetch` that records whether the server responded. @param {string} url @param {RequestInit} [options] */
  async fetch(url, options) {
    try {
      const response = await fetch(url, options);
      become(undefined);
      return response;
    } catch {
      if (!options?.signal?.aborted) connection.lose();
      throw new ConnectionError();
    }
  },
};
