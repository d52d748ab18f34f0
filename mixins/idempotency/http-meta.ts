/** Stores and restores the parts of a response that moleculer-web reads from `ctx.meta`, such as the HTTP status. */
import type { Context } from "moleculer";
import { getField } from "../base/util/values/get-field.ts";

const FIELDS = ["$statusCode", "$statusMessage", "$location", "$responseType"];
const HEADERS = "$responseHeaders";
/** A cookie is a credential, so it is neither stored nor sent again. */
const COOKIE_HEADER = /^set-cookie2?$/i;

type Fields = Record<string, unknown>;

const readHeaders = (meta: object): Fields => ({
  ...(getField(meta, HEADERS) as Fields),
});

/**
 * Returns a function that gives the JSON of what the call has set since now, or undefined if it has set nothing. What a
 * gateway has set before, such as a header with the request's id, belongs to one request only.
 */
export function watchHttpMeta(ctx: Context): () => string | undefined {
  const [metaBefore, headersBefore] = [{ ...ctx.meta }, readHeaders(ctx.meta)];
  const pickChanged = (names: string[], now: object, before: object): Fields =>
    Object.fromEntries(
      names
        .filter((name) => getField(now, name) !== getField(before, name))
        .map((name) => [name, getField(now, name)]),
    );
  return () => {
    const headers = readHeaders(ctx.meta);
    const names = Object.keys(headers).filter((name) => !COOKIE_HEADER.test(name));
    const newHeaders = pickChanged(names, headers, headersBefore);
    const json = JSON.stringify({
      ...pickChanged(FIELDS, ctx.meta, metaBefore),
      ...(Object.keys(newHeaders).length > 0 && { [HEADERS]: newHeaders }),
    });
    return json === "{}" ? undefined : json;
  };
}

export function restoreHttpMeta({ meta }: Context, json: string): void {
  const stored: Fields = JSON.parse(json);
  if (stored[HEADERS]) stored[HEADERS] = { ...readHeaders(meta), ...readHeaders(stored) };
  Object.assign(meta, stored);
}
