/** Unpacks and scans the XML parts of a workbook, within limits. */
import sax from "sax";
import { openZip } from "../files/zip.ts";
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

/** All that an archive without ZIP64 can have. */
const MAX_PARTS = 65_535;

const local = (name: string): string => name.slice(name.indexOf(":") + 1);

export async function partsOf(bytes: Buffer): Promise<Scan> {
  const files = await openZip(bytes, {
    maxFiles: MAX_PARTS,
    maxBytes: TABLE_LIMITS.maxUnpacked,
    tooMany: () => new TooMuchWorkError(`${MAX_PARTS} parts`),
    tooLarge: () =>
      new TooMuchWorkError(`${TABLE_LIMITS.maxUnpacked / 1e6} MB when unpacked`),
  });
  const parts = new Map(files.map((file) => [file.name.toLowerCase(), file]));
  return async (path, scanner) => {
    const part = parts.get(path.toLowerCase());
    if (!part) return false;
    const parser = parserOf(scanner);
    const decoder = new TextDecoder("utf-8", { fatal: true });
    for await (const piece of part.read())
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
