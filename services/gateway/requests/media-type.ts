/** Reads the Content-Type of a request. The parser passes over the header once, whatever it contains. */
import type { IncomingMessage } from "node:http";
import { parse } from "content-type";

export interface MediaType {
  /** In lower case, without parameters. Empty without the header. */
  type: string;
  /** In lower case; `utf-8` if none is named. */
  charset: string;
  /** Also true if no charset is named. */
  isUtf8: boolean;
}

export function mediaTypeOf({ headers }: IncomingMessage): MediaType {
  const { type, parameters } = parse(headers["content-type"] ?? "");
  const charset = parameters.charset?.toLowerCase() ?? "utf-8";
  return { type, charset, isUtf8: charset === "utf-8" || charset === "utf8" };
}
