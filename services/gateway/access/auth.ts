/** Identifies the caller. iam checks access tokens, integrations checks API keys. */
import type { IncomingHttpHeaders } from "node:http";
import type { Actor } from "#shared/actor";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { KEY_PREFIX, scopesFor } from "../../integrations/contract.ts";
import { ScopeMissingError } from "../errors.ts";
import { bearerOf } from "../requests/request.ts";
import type { Route } from "../routes.ts";

export interface Askers {
  token(token: string): Promise<Actor>;
  key(key: string): Promise<{ actor: Actor; scopes: string[] }>;
}

/**
 * Returns the caller, or undefined without a token. Public actions ignore expired tokens, because clients may still
 * send one when logging in again.
 * @throws UnauthenticatedError, ScopeMissingError (an API key without the scope for this route), UnavailableError
 */
export async function authenticate(
  headers: IncomingHttpHeaders,
  route: Pick<Route, "def" | "service" | "action" | "method" | "path">,
  ask: Askers,
): Promise<Actor | undefined> {
  try {
    const token = bearerOf(headers);
    if (token === undefined) return undefined;
    if (!token.startsWith(KEY_PREFIX)) return await ask.token(token);
    const { actor, scopes } = await ask.key(token);
    const enough = scopesFor(route);
    if (!enough.some((scope) => scopes.includes(scope)))
      throw new ScopeMissingError(enough[0]);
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
