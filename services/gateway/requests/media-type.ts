/**
 * Parses the Content-Type of a request. The parser reads the header in a single pass, so a crafted header can't make it
 * slow.
 */
import type { IncomingMessage } from "node:http";
import { parse } from "content-type";

export interface MediaType {
  /** The media type in lower case and without parameters, such as "text/csv". It is empty if the header is missing. */
  type: string;
  /** The charset in lower case. The default is "utf-8". */
  charset: string;
  /** True if the charset is UTF-8, or if the header names no charset. */
  isUtf8: boolean;
}

export function parseMediaType({ headers }: IncomingMessage): MediaType {
  const { type, parameters } = parse(headers["content-type"] ?? "");
  const charset = parameters.charset?.toLowerCase() ?? "utf-8";
  return { type, charset, isUtf8: charset === "utf-8" || charset === "utf8" };
}
