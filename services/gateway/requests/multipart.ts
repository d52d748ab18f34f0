/** Reads a form (`multipart/form-data`, RFC 7578) that contains a single file, and enforces the size limit. */
import type { IncomingMessage } from "node:http";
import { basename } from "node:path";
import { Busboy, type BusboyInstance } from "@fastify/busboy";
import { BodyTooLargeError, MalformedBodyError } from "../errors.ts";
import { parseMediaType } from "./media-type.ts";

export interface FormFile {
  content: Buffer;
  /** Name of the file on the user's computer, without folders. */
  name: string;
}

export const isForm = (req: IncomingMessage): boolean =>
  parseMediaType(req).type === "multipart/form-data";

/** Decodes file names as written by .NET (`=?utf-8?B?...?=`) and Python's aiohttp (`%C3%B6`). */
function decodeFilename(filename: string): string {
  const base64Name = /^=\?utf-8\?b\?([\w+/=]+)\?=$/i.exec(filename)?.[1];
  if (base64Name !== undefined) return Buffer.from(base64Name, "base64").toString();
  if (!/^(?:[\w.~-]|%[0-9a-f]{2})+$/i.test(filename)) return filename;
  try {
    return decodeURIComponent(filename);
  } catch {
    return filename;
  }
}

/** Returns the file name without folders. Old browsers send the whole path, which may have Windows separators. */
const toBaseName = (filename = ""): string =>
  basename(decodeFilename(filename).replaceAll("\\", "/"));

const createMalformedFormError = () =>
  new MalformedBodyError("The form is malformed: a part does not end with its boundary.");

/**
 * Reads the form, and returns its file.
 * @throws MalformedBodyError unless the form consists of exactly one file that is not empty
 * @throws BodyTooLargeError if the file exceeds `maxBytes`
 */
export async function readForm(
  req: IncomingMessage,
  maxBytes: number,
): Promise<FormFile> {
  const { promise, resolve, reject } = Promise.withResolvers<FormFile>();
  const parser = createFormParser(req, maxBytes);
  let file: FormFile | undefined;
  parser.on("file", (_field, stream, filename) => {
    const chunks: Buffer[] = [];
    stream.on("data", (chunk: Buffer) => chunks.push(chunk));
    // This listener is required, because an unhandled `error` event would crash the process.
    stream.on("error", () => reject(createMalformedFormError()));
    stream.on("limit", () => reject(new BodyTooLargeError(maxBytes)));
    stream.on("end", () => {
      file = { content: Buffer.concat(chunks), name: toBaseName(filename) };
    });
  });
  parser.on("field", (name) =>
    reject(
      new MalformedBodyError(
        `The form contains a field ${name}, but only a single file is allowed.`,
      ),
    ),
  );
  const rejectExtraParts = () =>
    reject(
      new MalformedBodyError(
        "The form contains more than one file; send them separately.",
      ),
    );
  parser.on("filesLimit", rejectExtraParts);
  parser.on("partsLimit", rejectExtraParts);
  parser.on("error", () => reject(createMalformedFormError()));
  parser.on("finish", () => {
    if (file && file.content.length > 0) resolve(file);
    else reject(new MalformedBodyError("The form contains no file, or an empty one."));
  });
  req.on("aborted", () => reject(new MalformedBodyError("The body is incomplete.")));
  req.pipe(parser);
  try {
    return await promise;
  } finally {
    req.unpipe(parser);
    // Discards the rest of the body, so that a client that is still sending can receive the response.
    req.resume();
  }
}

/**
 * Creates a parser for a form with one file.
 * @throws MalformedBodyError if the Content-Type contains no boundary
 */
function createFormParser(req: IncomingMessage, maxBytes: number): BusboyInstance {
  const limits = { files: 1, fields: 1, parts: 2, fileSize: maxBytes, headerPairs: 20 };
  try {
    return new Busboy({ headers: req.headers as { "content-type": string }, limits });
  } catch {
    throw new MalformedBodyError("The Content-Type of the form has no boundary.");
  }
}
