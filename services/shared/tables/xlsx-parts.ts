/** Unpacks and scans the XML parts of a workbook, within limits. */
import sax from "sax";
import yauzl, { type Entry } from "yauzl";
import { TooMuchWorkError } from "../workers/errors.ts";
import { TABLE_LIMITS } from "./limits.ts";

export type Attributes = Readonly<Record<string, string | undefined>>;

/** Names come without their namespace prefix, which programs choose freely. */
export interface Scanner {
  open?(name: string, attributes: Attributes): void;
  /** @param text of an element without children */
  close?(name: string, text: string): void;
}

/** @returns false if the workbook has no such part */
export type Scan = (path: string, scanner: Scanner) => Promise<boolean>;

const local = (name: string): string => name.slice(name.indexOf(":") + 1);

export async function partsOf(bytes: Buffer): Promise<Scan> {
  const zip = await yauzl.fromBufferPromise(bytes);
  const entries = new Map<string, Entry>();
  for await (const entry of zip.eachEntry())
    entries.set(entry.fileName.toLowerCase(), entry);
  let unpacked = 0;
  return async (path, scanner) => {
    const entry = entries.get(path.toLowerCase());
    if (!entry) return false;
    // yauzl ends a stream that is longer than its entry says.
    unpacked += entry.uncompressedSize;
    if (unpacked > TABLE_LIMITS.maxUnpacked)
      throw new TooMuchWorkError(`${TABLE_LIMITS.maxUnpacked / 1e6} MB when unpacked`);
    const parser = parserOf(scanner);
    const decoder = new TextDecoder("utf-8", { fatal: true });
    for await (const piece of await zip.openReadStreamPromise(entry))
      parser.write(decoder.decode(piece, { stream: true }));
    parser.close();
    return true;
  };
}

/** sax expands no entities that a document declares. */
function parserOf({ open, close }: Scanner): sax.SAXParser {
  const parser = sax.parser(true);
  let text = "";
  parser.onerror = (error) => {
    throw error;
  };
  parser.ontext = parser.oncdata = (piece) => {
    text += piece;
  };
  parser.onopentag = ({ name, attributes }) => {
    text = "";
    open?.(local(name), attributes as Attributes);
  };
  parser.onclosetag = (name) => close?.(local(name), text);
  return parser;
}
