/**
 * With the header `Refresh-Token-In: cookie`, the refresh token travels in a cookie that scripts can't read, and the
 * field `refreshToken` is empty in both directions. Other sites can't send that header, because CORS never permits it.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { parseCookie, stringifySetCookie } from "cookie";
import { UnauthenticatedError } from "#backbone/basics";
import { API_PREFIX, type Route } from "../routes.ts";

const NAME = "residents_session";
/** The most that browsers permit. The session itself ends earlier. */
const KEPT_S = 400 * 86_400;

const isWanted = ({ headers }: IncomingMessage): boolean =>
  headers["refresh-token-in"] === "cookie";

/** @throws UnauthenticatedError if the cookie is wanted, but missing */
export function withSessionCookie<T>(req: IncomingMessage, route: Route, sent: T): T {
  if (route.def.rest?.session !== "renews" || !isWanted(req)) return sent;
  const refreshToken = parseCookie(req.headers.cookie ?? "")[NAME];
  if (!refreshToken) throw new UnauthenticatedError("This browser has no session.");
  return { ...sent, refreshToken };
}

/** Sets or removes the cookie. @returns the result without its refresh token */
export function keepInCookie(
  req: IncomingMessage,
  res: ServerResponse,
  route: Route,
  result: unknown,
): unknown {
  const session = route.def.rest?.session;
  if (!session || !isWanted(req)) return result;
  const ends = session === "ends";
  res.setHeader(
    "Set-Cookie",
    stringifySetCookie({
      name: NAME,
      value: ends ? "" : (result as { refreshToken: string }).refreshToken,
      maxAge: ends ? 0 : KEPT_S,
      path: `${API_PREFIX}/auth/refresh`,
      httpOnly: true,
      sameSite: "strict",
      // Behind a proxy, only the browser knows the scheme.
      secure: !req.headers.origin?.startsWith("http:"),
    }),
  );
  return ends ? result : { ...(result as object), refreshToken: "" };
}
