/** Files at and past the limits, made to be as costly as their size permits. */
import { crc32 } from "node:zlib";
import sharp from "sharp";
import { MAX_PIXELS } from "#shared/files/pictures";
import { TABLE_LIMITS } from "#shared/tables/limits";
import {
  MAX_PAYMENT_TEXT_LENGTH,
  MAX_TRANSFERS,
} from "../../services/billing/bank-files/import-file.ts";
import { MAX_SPREADSHEET_BYTES } from "../../services/residency/schemas.ts";
import { PNG } from "./product.ts";

export type Files = Record<string, () => Buffer | Promise<Buffer>>;

export const IBAN = "DE89370400440532013000";

/** As many pieces as fit between `head` and `tail`. */
function filled(
  bytes: number,
  head: string,
  piece: (n: number) => string,
  tail = "",
): Buffer {
  const pieces = [head];
  let left = bytes - head.length - tail.length;
  for (let next = piece(0); next.length <= left; next = piece(pieces.length - 1)) {
    pieces.push(next);
    left -= next.length;
  }
  return Buffer.from(pieces.join("") + tail, "latin1");
}

function pngChunk(name: string): string {
  const chunk = Buffer.from(`\0\0\0\0${name}\0\0\0\0`);
  chunk.writeUInt32BE(crc32(name), 8);
  return chunk.toString("latin1");
}
/** The signature and the header chunk. */
const PNG_HEAD = 33;

let largestPicture: Promise<Buffer> | undefined;

export function uploads(maxBytes: number): Files {
  const png = PNG.toString("latin1");
  const chunk = pngChunk("prVt");
  const side = Math.sqrt(MAX_PIXELS);
  const create = { width: side, height: side, channels: 3, background: "teal" } as const;
  return {
    "a file past the limit": () => Buffer.alloc(maxBytes + 1),
    "a PDF at the limit": () =>
      filled(maxBytes, "%PDF-1.7\n", () => "0 0 obj\n".repeat(99)),
    "a film full of places": () =>
      filled(maxBytes, "\0\0\0\x18ftypmp42\0\0\0\0mp42isom", () => "+52.520+013.405/"),
    "a PNG of empty chunks": () =>
      filled(maxBytes, png.slice(0, PNG_HEAD), () => chunk, png.slice(PNG_HEAD)),
    "a file of empty ID3 tags": () => filled(maxBytes, "", () => "ID3\x03\0\0\0\0\0\0"),
    "a PNG with the most pixels": () => {
      largestPicture ??= sharp({ create }).png().toBuffer();
      return largestPicture;
    },
  };
}

export const FORM_TYPE = "multipart/form-data; boundary=boundary";
/** The file consists of beginnings of the boundary. */
export const form = (maxBytes: number): Buffer =>
  filled(
    maxBytes,
    '--boundary\r\nContent-Disposition: form-data; name="f"; filename="f"\r\n\r\n',
    () => "\r\n--bound",
    "\r\n--boundary--\r\n",
  );

const mostLines = (line: string): Buffer =>
  Buffer.from(`unit,email\n${line.repeat(TABLE_LIMITS.maxLines - 1)}`);

export const TABLES: Files = {
  "a CSV file past the limit": () => Buffer.alloc(MAX_SPREADSHEET_BYTES + 1, "a"),
  "a CSV file with a cell too many in each line": () => mostLines("a,b,c\n"),
  "a CSV file with a fault in each line": () =>
    filled(MAX_SPREADSHEET_BYTES, "unit,email\n", (n) => `Flat ${n},not an address\n`),
  "a CSV file of the shortest lines": () =>
    filled(MAX_SPREADSHEET_BYTES, "unit,email\n", () => "a\n"),
  "a CSV file of the most lines": () => mostLines("a\n"),
  "a CSV file with one long cell": () =>
    filled(MAX_SPREADSHEET_BYTES, "email,unit\na,", () => "a b "),
  "a CSV file full of people": () =>
    filled(
      MAX_SPREADSHEET_BYTES,
      "unit;floor;share;name;email;phone;relation;from\n",
      (n) =>
        `W ${n};1;120;Ann Lee ${n};a${n}@example.com;+49 30 90${1820 + (n % 7_000)};owner;1.3.2026\n`,
    ),
};

const CAMT_HEAD = `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt><Acct><Id><IBAN>${IBAN}</IBAN></Id></Acct>`;
const CAMT_TAIL = "</Stmt></BkToCstmrStmt></Document>";
const entry = (n: number, text: string): string =>
  `<Ntry><Amt Ccy="EUR">100.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><BookgDt><Dt>2026-12-20</Dt></BookgDt><AcctSvcrRef>R${n}</AcctSvcrRef>` +
  `<NtryDtls><TxDtls><RltdPties><Dbtr><Nm>Ann Lee</Nm></Dbtr></RltdPties><RmtInf><Ustrd>${text}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>\n`;
const mt940 = (entries: number): Buffer =>
  Buffer.from(
    `:20:S\n:25:${IBAN}\n:60F:C261219EUR0,00\n${":61:2612201220C1,00NTRFNONREF//B\n".repeat(entries)}:62F:C261220EUR${entries},00\n-\n`,
  );

export const statements = (maxBytes: number): Files => ({
  "a statement with too many payments": () => mt940(MAX_TRANSFERS + 1),
  "a statement with the longest texts": () =>
    filled(
      maxBytes,
      CAMT_HEAD,
      (n) => entry(n, "fee, ".repeat(MAX_PAYMENT_TEXT_LENGTH / 5)),
      CAMT_TAIL,
    ),
  "a statement full of payments": () =>
    filled(maxBytes, CAMT_HEAD, (n) => entry(n, "House fee December"), CAMT_TAIL),
});
