/**
 * Reads a request's input from its path, query, headers and body. The input is validated against the action's schema
 * later.
 */
import { createHash } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Route } from "../routes.ts";
import type { ApiRequest } from "./api-request.ts";
import {
  assertNoBody,
  createFileReader,
  createJsonReader,
  createTextReader,
} from "./body.ts";
import { assembleParams } from "./input.ts";
import { parseMediaType } from "./media-type.ts";
import { type FormFile, isForm } from "./multipart.ts";

export interface RequestInput {
  rawParams: Record<string, unknown>;
  file: FormFile | undefined;
}
export type InputReader = (req: ApiRequest, res: ServerResponse) => Promise<RequestInput>;

/**
 * Returns a function that reads the input of one request to the route.
 * @param bodyLimit the maximum size of a JSON body, in bytes
 */
export function createInputReader(route: Route, bodyLimit: number): InputReader {
  const { textBody, upload } = route;
  const readText = textBody && createTextReader(textBody);
  const readFile = upload && createFileReader(upload.maxBytes);
  const readBody = createJsonReader(bodyLimit, textBody?.types);
  return async (req, res) => {
    const text = await readText?.(req, res);
    const file = await readFile?.(req, res);
    const isBodyRead = text !== undefined || file !== undefined;
    const body = isBodyRead
      ? undefined
      : await (takesBody(route) ? readBody : assertNoBody)(req, res);
    const { params: path } = req.$params;
    const rawParams = assembleParams(route, {
      path,
      search: getQueryString(req.originalUrl),
      body,
    });
    if (textBody && text !== undefined)
      rawParams[(textBody.otherBytes ?? textBody).field] = text;
    addCharset(rawParams, route, req);
    addHeaders(rawParams, route, req);
    if (upload && file) await addFile(rawParams, file);
    return { rawParams, file };
  };
}

/** Makes the body's charset the default of the parameter `encoding`. A form's charset says nothing about its file. */
function addCharset(
  rawParams: RequestInput["rawParams"],
  route: Route,
  req: IncomingMessage,
): void {
  if (!route.inQuery.includes("encoding")) return;
  const { charset, isUtf8 } = parseMediaType(req);
  if (!isUtf8 && !isForm(req)) rawParams.encoding ??= charset;
}

function addHeaders(
  rawParams: RequestInput["rawParams"],
  route: Route,
  { headers }: IncomingMessage,
): void {
  for (const [field, name] of Object.entries(route.headers)) {
    const value = headers[name];
    if (typeof value === "string") rawParams[field] = value;
  }
}

/**
 * Adds the file's hash and name to the parameters. The hash lets the idempotency check recognise a repeated upload. A
 * name in the query takes precedence over the name in the form.
 */
async function addFile(
  params: RequestInput["rawParams"],
  { content, name }: FormFile,
): Promise<void> {
  params.sha256 = await computeSha256(content);
  if (name !== "") params.name ??= name;
}

export function* splitIntoChunks(file: Buffer, chunkSize: number): Generator<Buffer> {
  for (let offset = 0; offset < file.length; offset += chunkSize)
    yield file.subarray(offset, offset + chunkSize);
}

/** The number of bytes that are hashed per turn of the event loop, so that a large file does not block other requests. */
const HASH_CHUNK_BYTES = 2 ** 20;

async function computeSha256(content: Buffer): Promise<string> {
  const hash = createHash("sha256");
  for (const chunk of splitIntoChunks(content, HASH_CHUNK_BYTES)) {
    hash.update(chunk);
    await nextTurn();
  }
  return hash.digest("hex");
}

const takesBody = ({ method }: Route): boolean =>
  method === "POST" || method === "PUT" || method === "PATCH";

const getQueryString = (url: string): string => {
  const start = url.indexOf("?");
  return start === -1 ? "" : url.slice(start + 1);
};
