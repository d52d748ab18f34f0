import type { IncomingMessage } from "node:http";
import type { Readable } from "node:stream";
import type { CallMeta } from "#shared/domain/action";

/** The request object of moleculer-web. */
export interface ApiRequest extends IncomingMessage {
  originalUrl: string;
  /** `$params.params` holds the decoded path parameters. */
  $params: { params: Record<string, string> };
  $ctx: {
    requestID: string;
    /** After `call` has returned, this also contains the values that the action has set in its own `ctx.meta`. */
    meta: CallMeta;
    call(
      action: string,
      params: object,
      options?: { meta: CallMeta; stream?: Readable },
    ): Promise<unknown>;
  };
}
