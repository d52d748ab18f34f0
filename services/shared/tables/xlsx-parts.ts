/**
 * Unpacks the XML files (called parts) inside an .xlsx archive and streams them through a SAX parser, within size
 * limits.
 */
import sax, { type SAXParser } from "sax";
import { openZip } from "../files/zip.ts";
import { TooMuchWorkError } from "../workers/errors.ts";
import { TABLE_LIMITS } from "./limits.ts";

export type Attributes = Readonly<Record<string, string | undefined>>;

/**
 * The callbacks for the opening and closing tags of an XML file. Tag names are passed without their namespace prefix,
 * because each program chooses its own prefixes.
 */
export interface XmlHandlers {
  open?(name: string, attributes: Attributes): void;
  /**
   * Is called for each closing tag.
   * @param text the element's text, which is meaningful only for an element without child elements
   */
  close?(name: string, text: string): void;
}

/** Streams one XML file of the workbook through the handlers. Returns false if the workbook has no file at this path. */
export type ScanPart = (path: string, handlers: XmlHandlers) => Promise<boolean>;

/** The maximum number of files in a workbook. It is the most that a ZIP archive can hold without the ZIP64 extension. */
const MAX_PARTS = 65_535;

const stripNamespace = (name: string): string => name.slice(name.indexOf(":") + 1);

export async function openWorkbookArchive(bytes: Buffer): Promise<ScanPart> {
  const files = await openZip(bytes, {
    maxFiles: MAX_PARTS,
    maxBytes: TABLE_LIMITS.maxUnpackedBytes,
    createTooManyFilesError: () => new TooMuchWorkError(`${MAX_PARTS} parts`),
    createTooLargeError: () =>
      new TooMuchWorkError(`${TABLE_LIMITS.maxUnpackedBytes / 1e6} MB when unpacked`),
  });
  const parts = new Map(files.map((file) => [file.name.toLowerCase(), file]));
  return async (path, handlers) => {
    const part = parts.get(path.toLowerCase());
    if (!part) return false;
    const parser = createParser(handlers);
    const decoder = new TextDecoder("utf-8", { fatal: true });
    for await (const chunk of part.read())
      parser.write(decoder.decode(chunk, { stream: true }));
    parser.close();
    return true;
  };
}

/**
 * Creates a SAX parser that calls the handlers. sax doesn't expand entities that a document declares, so it is safe
 * from entity expansion attacks.
 */
function createParser({ open, close }: XmlHandlers): SAXParser {
  const parser = sax.parser(true);
  let text = "";
  parser.onerror = (error) => {
    throw error;
  };
  parser.ontext = parser.oncdata = (chunk) => {
    text += chunk;
  };
  parser.onopentag = ({ name, attributes }) => {
    text = "";
    open?.(stripNamespace(name), attributes as Attributes);
  };
  parser.onclosetag = (name) => close?.(stripNamespace(name), text);
  return parser;
}
