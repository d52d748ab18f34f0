import { contracts } from "../../services/contracts.ts";
import { routesOf } from "../../services/gateway/routes.ts";

/** In bytes. A proxy must let it pass. */
export const LARGEST_UPLOAD: number = Math.max(
  ...routesOf(contracts).map(
    ({ upload, textBody }) => (upload ?? textBody)?.maxBytes ?? 0,
  ),
);

/** With room for a form around the file, and so that the gateway refuses a file just over the limit in its own words. */
export const PROXY_LIMIT_MIB: number = Math.ceil(LARGEST_UPLOAD / 2 ** 20) + 5;
