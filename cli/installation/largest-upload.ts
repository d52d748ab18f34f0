import { contracts } from "../../services/contracts.ts";
import { buildRoutes } from "../../services/gateway/routes.ts";

/** The size in bytes of the largest upload that any route accepts. A reverse proxy must allow requests of this size. */
export const LARGEST_UPLOAD: number = Math.max(
  ...buildRoutes(contracts).map(
    ({ upload, textBody }) => (upload ?? textBody)?.maxBytes ?? 0,
  ),
);

/**
 * The request size limit for the reverse proxy. The extra 5 MiB leave space for a multipart form around the file, and
 * let a slightly oversized file reach the gateway, which rejects it with its own error message.
 */
export const PROXY_LIMIT_MIB: number = Math.ceil(LARGEST_UPLOAD / 2 ** 20) + 5;
