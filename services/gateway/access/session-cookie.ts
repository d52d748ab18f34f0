/**
 * Keeps the refresh token in a cookie that scripts can't read, if the client sends the header `Refresh-Token-In:
 * cookie`. The field `refreshToken` is then empty in requests and responses. Other sites can't send that header,
 * because our CORS rules don't allow it.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { parseCookie, stringifySetCookie } from "cookie";
import { UnauthenticatedError } from "#backbone/basics";
import { API_PREFIX, type Route } from "../routes.ts";

const PORTAL_COOKIE = "residents_session";
/** The cookie for each value of the header. The console has its own, so that an operator can use two accounts at once. */
const COOKIE_NAMES: ReadonlyMap<unknown, string> = new Map([
  ["cookie", PORTAL_COOKIE],
  ["console-cookie", "residents_console_session"],
]);
/**
 * A cookie without a secret, which tells the portal's scripts that the browser has a session. They can delete it, so a
 * logout also holds without a connection.
 */
const FLAG_COOKIE_NAME = "residents_logged_in";
/** 400 days, the longest cookie lifetime that browsers permit. The session itself ends earlier. */
const COOKIE_MAX_AGE_S = 400 * 86_400;

const findCookieName = ({ headers }: IncomingMessage): string | undefined =>
  COOKIE_NAMES.get(headers["refresh-token-in"]);

/**
 * Adds the cookie's refresh token to the parameters of a request that renews a session, if the client uses the cookie.
 * @throws UnauthenticatedError if the client asks for the cookie to be used, but has none
 */
export function addTokenFromCookie<T>(req: IncomingMessage, route: Route, params: T): T {
  const name = findCookieName(req);
  if (route.def.rest?.session !== "renews" || !name) return params;
  const refreshToken = parseCookie(req.headers.cookie ?? "")[name];
  if (!refreshToken) throw new UnauthenticatedError("This browser has no session.");
  return { ...params, refreshToken };
}

/**
 * If the client uses the cookie, moves the refresh token from the result into the cookie, or deletes the cookie at
 * logout. The portal's flag is set and deleted with it.
 * @returns the result to send to the client
 */
export function moveTokenToCookie(
  req: IncomingMessage,
  res: ServerResponse,
  route: Route,
  result: unknown,
): unknown {
  const session = route.def.rest?.session;
  const name = findCookieName(req);
  if (!session || !name) return result;
  const endsSession = session === "ends";
  const attributes = {
    maxAge: endsSession ? 0 : COOKIE_MAX_AGE_S,
    // The cookies are `Secure` unless the `Origin` header shows a plain HTTP page. The header is used because, behind a
    // proxy, the gateway can't see whether the browser uses HTTPS.
    secure: !req.headers.origin?.startsWith("http:"),
  };
  const tokenCookie = stringifySetCookie({
    ...attributes,
    name,
    value: endsSession ? "" : (result as { refreshToken: string }).refreshToken,
    path: `${API_PREFIX}/auth/refresh`,
    httpOnly: true,
    sameSite: "strict",
  });
  // The flag is `Lax`, so that the portal also sees it when a link in an e-mail opens the page.
  const flagCookie = stringifySetCookie({
    ...attributes,
    name: FLAG_COOKIE_NAME,
    value: endsSession ? "" : "1",
    path: "/app",
    sameSite: "lax",
  });
  res.setHeader(
    "Set-Cookie",
    name === PORTAL_COOKIE ? [tokenCookie, flagCookie] : tokenCookie,
  );
  return endsSession ? result : { ...(result as object), refreshToken: "" };
}
