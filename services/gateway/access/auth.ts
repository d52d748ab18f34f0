/**
 * Identifies the caller of a request. The iam service checks access tokens, and the integrations service checks API
 * keys.
 */
import type { IncomingHttpHeaders } from "node:http";
import type { Actor } from "#shared/actor";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { KEY_PREFIX, listAcceptedScopes } from "../../integrations/contract.ts";
import { ScopeMissingError } from "../errors.ts";
import { parseBearerToken } from "../requests/request.ts";
import type { Route } from "../routes.ts";

export interface Authenticators {
  byAccessToken(token: string): Promise<Actor>;
  byApiKey(key: string): Promise<{ actor: Actor; scopes: string[] }>;
}

/**
 * Returns the caller, or undefined if the request has no token. A public route ignores a rejected token, because a
 * client may still send its expired token when it logs in again.
 * @throws UnauthenticatedError if the token is invalid or expired
 * @throws ScopeMissingError if an API key lacks the scope for this route
 * @throws UnavailableError if the token can't be checked
 */
export async function authenticate(
  headers: IncomingHttpHeaders,
  route: Pick<Route, "def" | "service" | "action" | "method" | "path">,
  authenticators: Authenticators,
): Promise<Actor | undefined> {
  try {
    const token = parseBearerToken(headers);
    if (token === undefined) return undefined;
    if (!token.startsWith(KEY_PREFIX)) return await authenticators.byAccessToken(token);
    const { actor, scopes } = await authenticators.byApiKey(token);
    const acceptedScopes = listAcceptedScopes(route);
    if (!acceptedScopes.some((scope) => scopes.includes(scope)))
      throw new ScopeMissingError(acceptedScopes[0]);
    return actor;
  } catch (error) {
    if (
      route.def.access === "public" &&
      isAppError(error) &&
      [401, 403].includes(error.status)
    )
      return undefined;
    throw error;
  }
}
