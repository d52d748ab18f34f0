import type { IncomingMessage } from "node:http";
import type { Readable } from "node:stream";
import type { CallMeta } from "#shared/domain/action";

/** The request object of moleculer-web. */
export interface ApiRequest extends IncomingMessage {
  originalUrl: string;
  /** `params`: decoded path parameters. */
  $params: { params: Record<string, string> };
  $ctx: {
    requestID: string;
    /** Values that an action sets in its own context are copied back here. */
    meta: CallMeta;
    call(
      action: string,
      params: object,
      options?: { meta: CallMeta; stream?: Readable },
    ): Promise<unknown>;
  };
}
