/** Enforces the rate limits per IP address, and the additional limits of expensive routes. */

import type { Route } from "../routes.ts";
import type { GatewaySettings } from "../settings.ts";
import type { RateLimiter } from "./rate-limit.ts";

export function enforceIpLimits(
  limiter: RateLimiter,
  { limits }: GatewaySettings,
  route: Route,
  clientIp: string,
): void {
  limiter.countRequest(`ip:${clientIp}`, limits.perIp);
  // The public routes of iam, such as the login, have a stricter limit against guessing passwords and tokens. The route
  // that renews a session is exempt, because a refresh token can't be guessed, and the portal calls it on every page
  // load.
  const { access, rest } = route.def;
  if (route.service === "iam" && access === "public" && rest?.session !== "renews")
    limiter.countRequest(`auth:${clientIp}`, limits.authPerIp);
}

/**
 * Enforces a route's own limit per caller, if it has one. Expensive routes do, such as uploads, imports and exports.
 * Setting `RATE_LIMIT_PER_MINUTE` to 0 turns these limits off too.
 */
export function enforceRouteLimit(
  limiter: RateLimiter,
  { limits }: GatewaySettings,
  { action, def }: Route,
  callerKey: string,
): void {
  const limit = def.rest?.perMinute;
  if (limit !== undefined && limits.perIp > 0)
    limiter.countRequest(`route:${action}:${callerKey}`, limit);
}
