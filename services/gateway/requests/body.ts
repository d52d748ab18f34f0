/** Reads JSON, text and file bodies with moleculer-web's body parser, and enforces their size limits. */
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
import { assertSafeJson } from "./json-guard.ts";
import { parseMediaType } from "./media-type.ts";
import { type FormFile, isForm, readForm } from "./multipart.ts";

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

/**
 * Returns true if the headers announce a body. The body may still turn out to be empty, because some proxies use
 * chunked encoding even for a request without content.
 */
const hasBody = ({ headers }: IncomingMessage): boolean =>
  headers["transfer-encoding"] !== undefined ||
  (headers["content-length"] !== undefined && headers["content-length"] !== "0");

/**
 * Returns a function that reads a JSON body.
 * @param limit the maximum size in bytes
 * @param otherTypes the other media types that the route accepts, which are named in the error for a wrong type
 */
export function createJsonReader(
  limit: number,
  otherTypes: readonly string[] = [],
): ReadBody {
  const readBytes = createBytesReader(limit);
  /**
   * Returns the parsed body, or undefined if there is none. The charset in the Content-Type is ignored, because JSON is
   * always UTF-8 (RFC 8259, 8.1).
   * @throws MalformedBodyError, BodyTooLargeError, UnsupportedMediaTypeError or InvalidInputError
   */
  return async (req, res) => {
    if (!hasBody(req)) return undefined;
    const { type } = parseMediaType(req);
    const isJson = JSON_TYPE.test(type);
    if (type !== "" && !isJson) throw new UnsupportedMediaTypeError(otherTypes);
    const bytes = await readBytes(req, res);
    if (bytes.length === 0) return undefined;
    if (!isJson) throw new UnsupportedMediaTypeError(otherTypes);
    const body = parseJson(bytes);
    assertSafeJson(body);
    return body;
  };
}

/**
 * Parses the bytes as a JSON object or array.
 * @throws MalformedBodyError if they are not UTF-8, or contain anything else
 */
export function parseJson(bytes: Buffer): object {
  const text = decodeUtf8(bytes);
  try {
    const body: unknown = JSON.parse(text);
    if (typeof body === "object" && body !== null) return body;
  } catch {
    // Falls through, so that invalid JSON gets the same error as a JSON value that is not an object.
  }
  throw new MalformedBodyError("The body must be a valid JSON object.");
}

const readEmptyBody = createBytesReader(0);

/**
 * Checks that the request has no body, for methods such as GET that take none.
 * @throws MalformedRequestError if it has one
 */
export async function assertNoBody(
  req: IncomingMessage,
  res: ServerResponse,
): Promise<undefined> {
  if (hasBody(req))
    await readEmptyBody(req, res).catch(() => {
      throw new MalformedRequestError(`${req.method} requests can't have a body here.`);
    });
}

type TextBody = Omit<NonNullable<RestDef["textBody"]>, "field">;

type ReadText = (
  req: IncomingMessage,
  res: ServerResponse,
) => Promise<string | undefined>;

/**
 * Returns a function that reads a body with one of the given media types, or the file in a form if the route accepts
 * forms. The function returns the text, or base64 if the route has `otherBytes`. For any other media type, it returns
 * undefined.
 */
export function createTextReader({
  types,
  maxBytes,
  form,
  otherBytes,
}: TextBody): ReadText {
  const readBytes = createBytesReader(maxBytes);
  const toParam = (content: Buffer): string =>
    otherBytes ? content.toString("base64") : decodeUtf8(content);
  /**
   * Reads the body of one request.
   * @throws MalformedBodyError or BodyTooLargeError
   * @throws UnsupportedMediaTypeError if the route needs UTF-8 and another charset is declared
   */
  return async (req, res) => {
    if (form && isForm(req)) return toParam((await readForm(req, maxBytes)).content);
    const { type, isUtf8 } = parseMediaType(req);
    if (!types.some((acceptedType) => type.startsWith(acceptedType))) return undefined;
    if (!types.some((acceptedType) => acceptedType === type) || !(isUtf8 || otherBytes))
      throw new UnsupportedMediaTypeError(types);
    return toParam(await readBytes(req, res));
  };
}

function decodeUtf8(content: Buffer): string {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(content);
  } catch {
    throw new MalformedBodyError("The body is not valid UTF-8. Send it in UTF-8.");
  }
}

type ReadFile = (req: IncomingMessage, res: ServerResponse) => Promise<FormFile>;

/**
 * Returns a function that reads an uploaded file, which is either the whole body or the file in a form. Only a form
 * provides a file name. The file is kept in memory, which the size limit makes safe.
 * @throws BodyTooLargeError or MalformedBodyError
 */
export function createFileReader(maxBytes: number): ReadFile {
  const readBytes = createBytesReader(maxBytes);
  return async (req, res) => {
    if (isForm(req)) return readForm(req, maxBytes);
    const content = await readBytes(req, res);
    if (content.length === 0) throw new MalformedBodyError("The body must be the file.");
    return { content, name: "" };
  };
}

/**
 * Returns a function that reads the whole body into a buffer. The buffer is empty if there is no body.
 * @throws MalformedBodyError or BodyTooLargeError
 * @throws UnsupportedMediaTypeError if the body is compressed
 */
function createBytesReader(
  limit: number,
): (req: IncomingMessage, res: ServerResponse) => Promise<Buffer> {
  const parse = bodyParser.raw({ limit, inflate: false, type: () => true });
  return async (req, res) => {
    await new Promise<void>((resolve, reject) =>
      parse(req, res, (error) => (error ? reject(toAppError(error, limit)) : resolve())),
    );
    const { body } = req as IncomingMessage & { body?: unknown };
    return Buffer.isBuffer(body) ? body : Buffer.alloc(0);
  };
}

/** Converts an error of the package body-parser to one of our errors. */
function toAppError(error: unknown, limit: number): AppError {
  const { type } = error as { type?: string };
  if (type === "entity.too.large") return new BodyTooLargeError(limit);
  if (type === "encoding.unsupported") return new UnsupportedMediaTypeError();
  return new MalformedBodyError("The body is incomplete.");
}
