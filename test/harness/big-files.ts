/** Builds test files that reach or exceed the upload limits. Each file is as expensive to process as its size allows. */
import { crc32 } from "node:zlib";
import sharp from "sharp";
import { MAX_PIXELS } from "#shared/files/pictures";
import { TABLE_LIMITS } from "#shared/tables/limits";
import {
  MAX_PAYMENT_TEXT_LENGTH,
  MAX_TRANSFERS,
} from "../../services/billing/documents/bank-files/import-file.ts";
import { MAX_SPREADSHEET_BYTES } from "../../services/residency/schemas.ts";
import { PNG } from "./product.ts";

export type FileFactories = Record<string, () => Buffer | Promise<Buffer>>;

export const IBAN = "DE89370400440532013000";

/** Builds a file of at most `bytes` bytes: `head`, then as many pieces as fit, then `tail`. */
function fillFile(
  bytes: number,
  head: string,
  buildPiece: (index: number) => string,
  tail = "",
): Buffer {
  const pieces = [head];
  let remainingBytes = bytes - head.length - tail.length;
  for (
    let next = buildPiece(0);
    next.length <= remainingBytes;
    next = buildPiece(pieces.length - 1)
  ) {
    pieces.push(next);
    remainingBytes -= next.length;
  }
  return Buffer.from(pieces.join("") + tail, "latin1");
}

function buildPngChunk(name: string): string {
  const chunk = Buffer.from(`\0\0\0\0${name}\0\0\0\0`);
  chunk.writeUInt32BE(crc32(name), 8);
  return chunk.toString("latin1");
}
/** The length of a PNG file's signature and header chunk together. */
const PNG_HEADER_BYTES = 33;

let largestPicture: Promise<Buffer> | undefined;

export function buildUploadFiles(maxBytes: number): FileFactories {
  const png = PNG.toString("latin1");
  const chunk = buildPngChunk("prVt");
  const sidePixels = Math.sqrt(MAX_PIXELS);
  const create = {
    width: sidePixels,
    height: sidePixels,
    channels: 3,
    background: "teal",
  } as const;
  return {
    "a file past the limit": () => Buffer.alloc(maxBytes + 1),
    "a PDF at the limit": () =>
      fillFile(maxBytes, "%PDF-1.7\n", () => "0 0 obj\n".repeat(99)),
    "a film of empty boxes": () =>
      fillFile(maxBytes, "\0\0\0\x18ftypmp42\0\0\0\0mp42isom", () => "\0\0\0\x08free"),
    "a PNG of empty chunks": () =>
      fillFile(
        maxBytes,
        png.slice(0, PNG_HEADER_BYTES),
        () => chunk,
        png.slice(PNG_HEADER_BYTES),
      ),
    "a file of empty ID3 tags": () => fillFile(maxBytes, "", () => "ID3\x03\0\0\0\0\0\0"),
    "a PNG with the most pixels": () => {
      largestPicture ??= sharp({ create }).png().toBuffer();
      return largestPicture;
    },
  };
}

export const FORM_TYPE = "multipart/form-data; boundary=boundary";
/** Builds a multipart form that is slow to parse, because its file consists of incomplete boundary strings. */
export const buildWorstCaseForm = (maxBytes: number): Buffer =>
  fillFile(
    maxBytes,
    '--boundary\r\nContent-Disposition: form-data; name="f"; filename="f"\r\n\r\n',
    () => "\r\n--bound",
    "\r\n--boundary--\r\n",
  );

const buildCsvWithMaxLines = (line: string): Buffer =>
  Buffer.from(`unit,email\n${line.repeat(TABLE_LIMITS.maxLines - 1)}`);

export const CSV_FILES: FileFactories = {
  "a CSV file past the limit": () => Buffer.alloc(MAX_SPREADSHEET_BYTES + 1, "a"),
  "a CSV file with a cell too many in each line": () => buildCsvWithMaxLines("a,b,c\n"),
  "a CSV file with a fault in each line": () =>
    fillFile(
      MAX_SPREADSHEET_BYTES,
      "unit,email\n",
      (index) => `Flat ${index},not an address\n`,
    ),
  "a CSV file of the shortest lines": () =>
    fillFile(MAX_SPREADSHEET_BYTES, "unit,email\n", () => "a\n"),
  "a CSV file of the most lines": () => buildCsvWithMaxLines("a\n"),
  "a CSV file with one long cell": () =>
    fillFile(MAX_SPREADSHEET_BYTES, "email,unit\na,", () => "a b "),
  "a CSV file full of people": () =>
    fillFile(
      MAX_SPREADSHEET_BYTES,
      "unit;floor;share;name;email;phone;relation;from\n",
      (index) =>
        `W ${index};1;120;Ann Lee ${index};a${index}@example.com;+49 30 90${1820 + (index % 7_000)};owner;1.3.2026\n`,
    ),
};

const CAMT_HEAD = `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt><Acct><Id><IBAN>${IBAN}</IBAN></Id></Acct>`;
const CAMT_TAIL = "</Stmt></BkToCstmrStmt></Document>";
const buildCamtEntry = (index: number, text: string): string =>
  `<Ntry><Amt Ccy="EUR">100.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><BookgDt><Dt>2026-12-20</Dt></BookgDt><AcctSvcrRef>R${index}</AcctSvcrRef>` +
  `<NtryDtls><TxDtls><RltdPties><Dbtr><Nm>Ann Lee</Nm></Dbtr></RltdPties><RmtInf><Ustrd>${text}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>\n`;
const buildMt940 = (entryCount: number): Buffer =>
  Buffer.from(
    `:20:S\n:25:${IBAN}\n:60F:C261219EUR0,00\n${":61:2612201220C1,00NTRFNONREF//B\n".repeat(entryCount)}:62F:C261220EUR${entryCount},00\n-\n`,
  );

export const buildStatementFiles = (maxBytes: number): FileFactories => ({
  "a statement with too many payments": () => buildMt940(MAX_TRANSFERS + 1),
  "a statement with the longest texts": () =>
    fillFile(
      maxBytes,
      CAMT_HEAD,
      (index) => buildCamtEntry(index, "fee, ".repeat(MAX_PAYMENT_TEXT_LENGTH / 5)),
      CAMT_TAIL,
    ),
  "a statement full of payments": () =>
    fillFile(
      maxBytes,
      CAMT_HEAD,
      (index) => buildCamtEntry(index, "House fee December"),
      CAMT_TAIL,
    ),
});
