/** Rate limits by address, by account, and by route for expensive ones. */

import type { Route } from "../routes.ts";
import type { GatewaySettings } from "../settings.ts";
import type { RateLimiter } from "./rate-limit.ts";

export function limitAddress(
  limiter: RateLimiter,
  { limits }: GatewaySettings,
  route: Route,
  clientIp: string,
): void {
  limiter.take(`ip:${clientIp}`, limits.perIp);
  // Attempts to guess passwords or tokens come without a token. A refresh token can't be guessed, and every
  // opened page of the portal sends one.
  const { access, rest } = route.def;
  if (route.service === "iam" && access === "public" && rest?.session !== "renews")
    limiter.take(`auth:${clientIp}`, limits.authPerIp);
}

/** For expensive routes: uploads, imports, exports, e-mails. */
export function limitRoute(
  limiter: RateLimiter,
  { limits }: GatewaySettings,
  { action, def }: Route,
  who: string,
): void {
  const limit = def.rest?.perMinute;
  if (limit !== undefined && limits.perIp > 0)
    limiter.take(`route:${action}:${who}`, limit);
}
