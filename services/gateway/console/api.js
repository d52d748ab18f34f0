/** The console's client for the REST API. It renews expired access tokens. */

import { ApiError, toQueryString } from "./client.js";
import { connection } from "./connection.js";
import { session } from "./session.js";

export { ApiError, toQueryString };

export const isLoggedIn = () => session.tokens !== undefined;
/** Buttons are hidden from people who may not use them. The API also refuses the request. */
export const mayChange = () => session.tokens?.isObserver !== true;

/** @param {string} email @param {string} password */
export async function logIn(email, password) {
  const tokens = await send("POST", "/auth/login", { email, password });
  session.tokens = tokens;
  const me = await api("GET", "/users/me");
  const roles = me.roles.map((/** @type {{ role: string }} */ { role }) => role);
  if (roles.includes("admin")) return;
  if (roles.includes("observer")) {
    session.tokens = { ...tokens, isObserver: true };
    return;
  }
  await logOut();
  throw new Error("This account is neither an administrator nor an observer.");
}

export async function logOut() {
  // An expired access token is renewed first; otherwise the session would continue.
  if (session.tokens) await api("POST", "/auth/logout", {}).catch(() => {});
  session.tokens = undefined;
}

/**
 * @param {string} method
 * @param {string} path below /api/v1
 * @param {object} [body]
 * @param {Record<string, string>} [headers]
 * @returns {Promise<any>}
 */
export const api = (method, path, body, headers) =>
  withToken(() => send(method, path, body, headers));

/** Opens a response that stays open. @param {string} path @param {AbortSignal} signal closes it */
export const stream = (path, signal) => withToken(() => request(path, { signal }));

/** Repeats a request whose token has expired. @template T @param {() => Promise<T>} ask */
async function withToken(ask) {
  try {
    return await ask();
  } catch (error) {
    const { tokens } = session;
    if (!(error instanceof ApiError && error.status === 401 && tokens)) throw error;
    await renew(tokens.refreshToken);
    return ask();
  }
}

/**
 * Sends a change with an idempotency key, so that it is executed once. @param {string} path @param {object} body @param
 * {Record<string, string>} [headers]
 */
export const command = (path, body, headers = {}) =>
  api("POST", path, body, { ...headers, "idempotency-key": newKey() });

/** `crypto.randomUUID` exists only with https and on localhost. */
const newKey = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) =>
    byte.toString(16),
  ).join("-");

/**
 * Runs once, even if several requests in several tabs found the token expired. @param {string} expired the refresh
 * token with it
 */
const renew = (expired) =>
  session.alone(async () => {
    if (session.tokens?.refreshToken !== expired) return;
    try {
      const renewed = await send("POST", "/auth/refresh", { refreshToken: expired });
      session.tokens = { ...session.tokens, ...renewed };
    } catch (error) {
      // Ends the session only after a refusal, not if the server is unavailable.
      if (error instanceof ApiError && error.status === 401) session.tokens = undefined;
      throw error;
    }
  });

/** @param {string} method @param {string} path @param {object} [body] @param {Record<string, string>} [headers] */
async function send(method, path, body, headers = {}) {
  const response = await request(path, {
    method,
    headers: { ...(body ? { "content-type": "application/json" } : {}), ...headers },
    ...(body ? { body: JSON.stringify(body) } : {}),
  });
  return bodyOf(response);
}

/** @param {string} path @param {RequestInit} options */
async function request(path, options) {
  const isOpen = path.startsWith("/auth/login") || path.startsWith("/auth/refresh");
  const { tokens } = session;
  const headers = new Headers(options.headers);
  if (tokens && !isOpen) headers.set("authorization", `Bearer ${tokens.accessToken}`);
  const response = await connection.fetch(`/api/v1${path}`, { ...options, headers });
  if (!response.ok) throw new ApiError(response.status, (await bodyOf(response)) ?? {});
  return response;
}

/** @param {Response} response */
async function bodyOf(response) {
  const text = await response.text();
  return text === "" ? undefined : JSON.parse(text);
}
