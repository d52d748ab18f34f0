/** Sends HTTP requests to outside providers, such as those for text messages, push messages and AI. */
import type { Dispatcher } from "undici";
import { lazy, requirePackage } from "./lazy.ts";

const loadUndici = lazy(() => requirePackage<typeof import("undici")>("undici"));

const forbidHttp2: Dispatcher.DispatcherComposeInterceptor =
  (dispatch) => (options, handler) =>
    dispatch(Object.assign(options, { allowH2: false }), handler);

/** It builds on the global dispatcher, which uses a proxy if the operator has set `NODE_USE_ENV_PROXY`. */
const loadDispatcher = lazy(() =>
  loadUndici().getGlobalDispatcher().compose(forbidHttp2),
);

/**
 * Works like `fetch`, but uses only HTTP/1.1, where a time-out closes the connection. With HTTP/2, a time-out ends only
 * its own stream, so later requests would use the dead connection for minutes.
 */
export const fetchFromProvider = (url: string, init: RequestInit): Promise<Response> =>
  // biome-ignore lint/style/noRestrictedGlobals: this is the only call of `fetch` in the services
  fetch(url, { ...init, dispatcher: loadDispatcher() as never });
