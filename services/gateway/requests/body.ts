/** Reads JSON, text and file bodies with moleculer-web's body parser, within limits. */
import type { IncomingMessage, ServerResponse } from "node:http";
import ApiGateway from "moleculer-web";
import type { AppError } from "#backbone/basics";
import type { RestDef } from "#shared/contract";
import {
  BodyTooLargeError,
  MalformedBodyError,
  MalformedRequestError,
  UnsupportedMediaTypeError,
} from "../errors.ts";
import { guardJson } from "./json-guard.ts";
import { mediaTypeOf } from "./media-type.ts";
import { type FormFile, isForm, readForm } from "./multipart.ts";
import { otherThanText } from "./text-bytes.ts";

const JSON_TYPE = /^application\/(json|[\w.+-]+\+json)$/;

type Parser = (
  req: IncomingMessage,
  res: ServerResponse,
  next: (error?: unknown) => void,
) => void;
const { bodyParser } = ApiGateway as unknown as {
  bodyParser: { raw(options: object): Parser };
};

export type ReadBody = (req: IncomingMessage, res: ServerResponse) => Promise<unknown>;

/** A body of unknown length may be empty: proxies send such requests. */
const hasBody = ({ headers }: IncomingMessage): boolean =>
  headers["transfer-encoding"] !== undefined ||
  (headers["content-length"] !== undefined && headers["content-length"] !== "0");

/** @param limit bytes @param others media types accepted in addition to JSON */
export function bodyReader(limit: number, others: readonly string[] = []): ReadBody {
  const read = bytesReader(limit);
  /**
   * Returns the parsed body, or undefined if there is none. JSON is always UTF-8 (RFC 8259, 8.1), whatever the charset
   * in the Content-Type.
   * @throws MalformedBodyError, BodyTooLargeError, UnsupportedMediaTypeError, InvalidInputError
   */
  return async (req, res) => {
    if (!hasBody(req)) return undefined;
    const { type } = mediaTypeOf(req);
    const isJson = JSON_TYPE.test(type);
    if (type !== "" && !isJson) throw new UnsupportedMediaTypeError(others);
    const bytes = await read(req, res);
    if (bytes.length === 0) return undefined;
    if (!isJson) throw new UnsupportedMediaTypeError(others);
    const body = parseJson(bytes);
    guardJson(body);
    return body;
  };
}

/** @throws MalformedBodyError */
export function parseJson(bytes: Buffer): object {
  const fault = otherThanText(bytes);
  if (fault !== undefined)
    throw new MalformedBodyError(`The body is ${fault}. Send JSON in UTF-8.`);
  try {
    const body: unknown = JSON.parse(new TextDecoder().decode(bytes));
    if (typeof body === "object" && body !== null) return body;
  } catch {
    // Invalid JSON gets the same error as other values that are not objects.
  }
  throw new MalformedBodyError("The body must be a valid JSON object.");
}

const readNothing = bytesReader(0);

/** For methods without a body. @throws MalformedRequestError */
export async function refuseBody(
  req: IncomingMessage,
  res: ServerResponse,
): Promise<undefined> {
  if (hasBody(req))
    await readNothing(req, res).catch(() => {
      throw new MalformedRequestError(`${req.method} requests can't have a body here.`);
    });
}

type TextBody = Omit<NonNullable<RestDef["textBody"]>, "field">;

/** A body that is not text in UTF-8. */
export interface OtherBytes {
  base64: string;
  /** As the sender has named it. */
  charset: string | undefined;
}

type ReadText = (
  req: IncomingMessage,
  res: ServerResponse,
) => Promise<string | OtherBytes | undefined>;

/**
 * Returns a body with one of these media types, or the file of a form if the route accepts one. Otherwise undefined.
 */
export function textReader({ types, maxBytes, form, otherBytes }: TextBody): ReadText {
  const read = bytesReader(maxBytes);
  // The bytes decide, because clients name types and charsets by habit.
  const taken = (content: Buffer, charset?: string): string | OtherBytes =>
    otherBytes && otherThanText(content) !== undefined
      ? { base64: content.toString("base64"), charset }
      : utf8(content);
  /** @throws MalformedBodyError, BodyTooLargeError, UnsupportedMediaTypeError (another charset) */
  return async (req, res) => {
    if (form && isForm(req)) return taken((await readForm(req, maxBytes)).content);
    const { type, charset, isUtf8 } = mediaTypeOf(req);
    if (!types.some((ours) => type.startsWith(ours))) return undefined;
    if (!types.some((ours) => ours === type) || !(isUtf8 || otherBytes))
      throw new UnsupportedMediaTypeError(types);
    return taken(await read(req, res), isUtf8 ? undefined : charset);
  };
}

/** @throws MalformedBodyError with the detected encoding and the remedy */
function utf8(content: Buffer): string {
  const fault = otherThanText(content);
  if (fault !== undefined)
    throw new MalformedBodyError(
      `The file is ${fault}. Save it as "CSV UTF-8" and send it again.`,
    );
  return new TextDecoder("utf-8").decode(content);
}

type ReadFile = (req: IncomingMessage, res: ServerResponse) => Promise<FormFile>;

/**
 * Reads the whole body, or the file of a form. The size limit allows keeping it in memory. Only forms provide a file
 * name.
 * @throws BodyTooLargeError, MalformedBodyError
 */
export function fileReader(maxBytes: number): ReadFile {
  const read = bytesReader(maxBytes);
  return async (req, res) => {
    if (isForm(req)) return readForm(req, maxBytes);
    const content = await read(req, res);
    if (content.length === 0) throw new MalformedBodyError("The body must be the file.");
    return { content, name: "" };
  };
}

/**
 * Returns the whole body, or an empty buffer.
 * @throws MalformedBodyError, BodyTooLargeError, UnsupportedMediaTypeError (compressed)
 */
function bytesReader(
  limit: number,
): (req: IncomingMessage, res: ServerResponse) => Promise<Buffer> {
  const parse = bodyParser.raw({ limit, inflate: false, type: () => true });
  return async (req, res) => {
    await new Promise<void>((resolve, reject) =>
      parse(req, res, (error) => (error ? reject(refusal(error, limit)) : resolve())),
    );
    const { body } = req as IncomingMessage & { body?: unknown };
    return Buffer.isBuffer(body) ? body : Buffer.alloc(0);
  };
}

/** Converts body-parser's errors. */
function refusal(error: unknown, limit: number): AppError {
  const { type } = error as { type?: string };
  if (type === "entity.too.large") return new BodyTooLargeError(limit);
  if (type === "encoding.unsupported") return new UnsupportedMediaTypeError();
  return new MalformedBodyError("The body is incomplete.");
}
