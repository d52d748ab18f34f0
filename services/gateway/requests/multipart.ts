/** Reads a form (`multipart/form-data`, RFC 7578) with a single file, within limits. */
import type { IncomingMessage } from "node:http";
import { basename } from "node:path";
import { Busboy, type BusboyInstance } from "@fastify/busboy";
import { BodyTooLargeError, MalformedBodyError } from "../errors.ts";
import { mediaTypeOf } from "./media-type.ts";

export interface FormFile {
  content: Buffer;
  /** Name of the file on the user's computer, without folders. */
  name: string;
}

export const isForm = (req: IncomingMessage): boolean =>
  mediaTypeOf(req).type === "multipart/form-data";

/** Decodes file names as written by .NET (`=?utf-8?B?...?=`) and Python's aiohttp (`%C3%B6`). */
function decoded(filename: string): string {
  const word = /^=\?utf-8\?b\?([\w+/=]+)\?=$/i.exec(filename)?.[1];
  if (word !== undefined) return Buffer.from(word, "base64").toString();
  if (!/^(?:[\w.~-]|%[0-9a-f]{2})+$/i.test(filename)) return filename;
  try {
    return decodeURIComponent(filename);
  } catch {
    return filename;
  }
}

/** Old browsers send the whole path, also with Windows separators. */
const nameOf = (filename = ""): string =>
  basename(decoded(filename).replaceAll("\\", "/"));

const broken = () =>
  new MalformedBodyError("The form is malformed: a part does not end with its boundary.");

/** @throws MalformedBodyError, BodyTooLargeError */
export async function readForm(
  req: IncomingMessage,
  maxBytes: number,
): Promise<FormFile> {
  const { promise, resolve, reject } = Promise.withResolvers<FormFile>();
  const parser = parserOf(req, maxBytes);
  let file: FormFile | undefined;
  parser.on("file", (_field, stream, filename) => {
    const pieces: Buffer[] = [];
    stream.on("data", (piece: Buffer) => pieces.push(piece));
    // Without a listener the error would end the process.
    stream.on("error", () => reject(broken()));
    stream.on("limit", () => reject(new BodyTooLargeError(maxBytes)));
    stream.on("end", () => {
      file = { content: Buffer.concat(pieces), name: nameOf(filename) };
    });
  });
  parser.on("field", (name) =>
    reject(
      new MalformedBodyError(
        `The form contains a field ${name}, but only a single file is allowed.`,
      ),
    ),
  );
  const tooMany = () =>
    reject(
      new MalformedBodyError(
        "The form contains more than one file; send them separately.",
      ),
    );
  parser.on("filesLimit", tooMany);
  parser.on("partsLimit", tooMany);
  parser.on("error", () => reject(broken()));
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
    // The rest is discarded, so that the response reaches a client that is still sending.
    req.resume();
  }
}

/** @throws MalformedBodyError if the header contains no boundary */
function parserOf(req: IncomingMessage, maxBytes: number): BusboyInstance {
  const limits = { files: 1, fields: 1, parts: 2, fileSize: maxBytes, headerPairs: 20 };
  try {
    return new Busboy({ headers: req.headers as { "content-type": string }, limits });
  } catch {
    throw new MalformedBodyError("The Content-Type of the form has no boundary.");
  }
}
