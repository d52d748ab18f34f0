/** Reads everything a client has sent: path, query, headers, body, file. Validation follows later. */
import { createHash } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Route } from "../routes.ts";
import type { ApiRequest } from "./api-request.ts";
import {
  bodyReader,
  fileReader,
  type OtherBytes,
  refuseBody,
  textReader,
} from "./body.ts";
import { assemble } from "./input.ts";
import type { FormFile } from "./multipart.ts";

export interface Sent {
  sent: Record<string, unknown>;
  file: FormFile | undefined;
}
export type SentReader = (req: ApiRequest, res: ServerResponse) => Promise<Sent>;

/** @param bodyLimit for JSON, in bytes */
export function sentReader(route: Route, bodyLimit: number): SentReader {
  const { textBody, upload } = route;
  const readText = textBody && textReader(textBody);
  const readFile = upload && fileReader(upload.maxBytes);
  const readBody = bodyReader(bodyLimit, textBody?.types);
  return async (req, res) => {
    const text = await readText?.(req, res);
    const file = await readFile?.(req, res);
    const isRead = text !== undefined || file !== undefined;
    const body = isRead
      ? undefined
      : await (takesBody(route) ? readBody : refuseBody)(req, res);
    const { params: path } = req.$params;
    const sent = assemble(route, { path, search: searchOf(req.originalUrl), body });
    if (textBody && text !== undefined) addText(sent, textBody, text);
    addHeaders(sent, route, req);
    if (upload && file) await addFile(sent, file);
    return { sent, file };
  };
}

function addText(
  sent: Sent["sent"],
  { field, otherBytes }: NonNullable<Route["textBody"]>,
  text: string | OtherBytes,
): void {
  if (typeof text === "string") sent[field] = text;
  else if (otherBytes) {
    sent[otherBytes.field] = text.base64;
    if (text.charset) sent[otherBytes.charset] ??= text.charset;
  }
}

function addHeaders(
  sent: Sent["sent"],
  route: Route,
  { headers }: IncomingMessage,
): void {
  for (const [field, name] of Object.entries(route.headers)) {
    const given = headers[name];
    if (typeof given === "string") sent[field] = given;
  }
}

/** The digest identifies repeated commands. A name in the query takes precedence over the form's. */
async function addFile(params: Sent["sent"], { content, name }: FormFile): Promise<void> {
  params.sha256 = await digestOf(content);
  if (name !== "") params.name ??= name;
}

export function* piecesOf(file: Buffer, bytes: number): Generator<Buffer> {
  for (let at = 0; at < file.length; at += bytes) yield file.subarray(at, at + bytes);
}

const BYTES_A_TURN = 2 ** 20;

async function digestOf(content: Buffer): Promise<string> {
  const hash = createHash("sha256");
  for (const piece of piecesOf(content, BYTES_A_TURN)) {
    hash.update(piece);
    await nextTurn();
  }
  return hash.digest("hex");
}

const takesBody = ({ method }: Route): boolean =>
  method === "POST" || method === "PUT" || method === "PATCH";

const searchOf = (url: string): string => {
  const start = url.indexOf("?");
  return start === -1 ? "" : url.slice(start + 1);
};
