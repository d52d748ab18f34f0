/**
 * Sends the requests of the console's pages to the server. An application that has its own API and login replaces the
 * members of `host`.
 */
import { connection } from "./connection.js";

export class ApiError extends Error {
  /** @param {number} status @param {{ detail?: string, title?: string, code?: string, errors?: { path: string, message: string }[] }} problem */
  constructor(status, problem) {
    const fields = (problem.errors ?? [])
      .filter(({ message }) => message !== problem.detail)
      .map(({ path, message }) => `${path || "/"} ${message}`);
    super(
      [problem.detail ?? problem.title ?? `The response was ${status}.`, ...fields].join(
        " · ",
      ),
    );
    this.status = status;
    this.code = problem.code ?? "";
  }
}

/**
 * @param {string} method @param {string} path @param {object} [body] @param {Record<string, string>} [headers]
 * @returns {Promise<any>}
 */
async function send(method, path, body, headers) {
  // Build the URL from the origin and the path, because the page's address may contain a user name and password, which
  // fetch rejects.
  const response = await connection.fetch(
    `${location.origin}${location.pathname}api${path}`,
    {
      method,
      headers: { "content-type": "application/json", ...headers },
      ...(body && { body: JSON.stringify(body) }),
    },
  );
  if (response.ok) return response.json();
  throw new ApiError(response.status, await response.json().catch(() => ({})));
}

export const host = {
  api: send,
  /** @type {(path: string, body: object, headers?: Record<string, string>) => Promise<any>} */
  command: (path, body, headers) => send("POST", path, body, headers),
  /**
   * Returns whether the user may change anything. It only decides which buttons are shown, because the server checks
   * each request itself.
   * @type {() => boolean}
   */
  mayChange: () => false,
  /** @type {(ids: string[]) => Promise<{ items: { id: string, name: string }[] }>} */
  findNames: async () => ({ items: [] }),
  /** @type {(eventId: string) => string | undefined} */
  linkEvent: () => undefined,
  /**
   * The tenant fields to show for a dead letter, as a map from a label to the field's name.
   * @type {Record<string, string>}
   */
  tenantFields: {},
};

/** @type {typeof host.api} */
export const api = (...request) => host.api(...request);
/** @type {typeof host.command} */
export const command = (...request) => host.command(...request);
export const mayChange = () => host.mayChange();

/**
 * Builds a query string without the empty fields. For example, `{ a: "1", b: "" }` gives `?a=1`.
 * @param {Record<string, string | undefined | null>} fields
 */
export function toQueryString(fields) {
  const presentFields = Object.entries(fields).filter(
    /** @returns {entry is [string, string]} */ (entry) =>
      entry[1] !== undefined && entry[1] !== null && entry[1] !== "",
  );
  return presentFields.length === 0 ? "" : `?${new URLSearchParams(presentFields)}`;
}
