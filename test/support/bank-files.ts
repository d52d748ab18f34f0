/** Builds bank files for tests: CAMT messages, MT940 statements and ZIP archives. All names and accounts are made up. */
import { crc32, deflateRawSync } from "node:zlib";
import { IBAN } from "./camt.ts";

export const ANN = "DE02120300000000202051";
export const BOB = "NL91ABNA0417164300";

const tag = (name: string, value: string | undefined): string =>
  value === undefined ? "" : `<${name}>${value}</${name}>`;
const money = (amount: number | undefined): string =>
  amount === undefined
    ? ""
    : `<Amt Ccy="EUR">${Math.abs(amount).toFixed(2)}</Amt>${tag("CdtDbtInd", amount < 0 ? "DBIT" : "CRDT")}`;

interface Payment {
  name?: string;
  /** The amount in euros, which is negative for a debit. */
  amount?: number;
  iban?: string;
  text?: string;
  /** Additional XML to append inside the payment's element. */
  more?: string;
}

export const payment = ({
  amount,
  name = "Ann",
  iban,
  text,
  more = "",
}: Payment): string =>
  tag(
    "TxDtls",
    money(amount) +
      (iban
        ? `<RltdPties><Dbtr><Nm>${name}</Nm></Dbtr><DbtrAcct><Id><IBAN>${iban}</IBAN></Id></DbtrAcct></RltdPties>`
        : "") +
      tag("RmtInf", tag("Ustrd", text)) +
      more,
  );

/** Returns the XML for the recipient's account. Pass it as `more` to an outgoing payment. */
export const payee = (iban: string): string =>
  tag("RltdPties", tag("CdtrAcct", tag("Id", tag("IBAN", iban))));

interface Entry extends Omit<Payment, "amount"> {
  day?: string;
  status?: string;
  reference?: string;
  payments?: string[];
}

export function entry(
  amount: number,
  {
    day = "2026-03-02",
    status = "BOOK",
    reference,
    payments,
    more = "",
    ...paymentFields
  }: Entry = {},
): string {
  const head = money(amount) + tag("Sts", status) + tag("BookgDt", tag("Dt", day));
  const details = tag("NtryDtls", (payments ?? [payment(paymentFields)]).join(""));
  return tag("Ntry", head + tag("AcctSvcrRef", reference) + more + details);
}

export const REVERSED = "<RvslInd>true</RvslInd>";

export const balance = (type: string, amount: number): string =>
  tag("Bal", tag("Tp", tag("CdOrPrtry", tag("Cd", type))) + money(amount));

export const account = (id = tag("IBAN", IBAN)): string => tag("Acct", tag("Id", id));

const ELEMENTS = {
  52: ["BkToCstmrAcctRpt", "Rpt"],
  53: ["BkToCstmrStmt", "Stmt"],
  54: ["BkToCstmrDbtCdtNtfctn", "Ntfctn"],
} as const;

/**
 * Builds a CAMT.052, CAMT.053 or CAMT.054 message.
 * @param statements the XML elements of each statement. A statement that doesn't begin with an account gets the test
 * building's account.
 */
export function message(kind: keyof typeof ELEMENTS, ...statements: string[][]): string {
  const [root, part] = ELEMENTS[kind];
  const statementsXml = statements.map((elements) =>
    tag(part, (elements[0]?.startsWith("<Acct>") ? "" : account()) + elements.join("\n")),
  );
  return `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.0${kind}.001.02">${tag(root, statementsXml.join("\n"))}</Document>`;
}

/** Builds an MT940 statement. The opening and closing balances are in whole euros. */
export const mt940 = (opening: number, rows: string[], closing: number): string =>
  [
    ":20:S",
    `:25:${IBAN}`,
    ":28C:1",
    `:60F:C260301EUR${opening},`,
    ...rows,
    `:62F:C260302EUR${closing},`,
    "-",
    "",
  ].join("\r\n");

/**
 * Builds a ZIP archive of the files.
 * @param declared header values to write for every file instead of the true ones, to make a damaged or malicious
 * archive
 */
export function zip(
  files: Record<string, string | Buffer>,
  declared: { size?: number; checksum?: number; flags?: number } = {},
): Buffer {
  const contents: Buffer[] = [];
  const directory: Buffer[] = [];
  let offset = 0;
  for (const [path, content] of Object.entries(files)) {
    const [name, bytes] = [Buffer.from(path), Buffer.from(content)];
    const packed = deflateRawSync(bytes);
    const local = Buffer.alloc(30);
    local.writeUInt32LE(0x04034b50);
    local.writeUInt16LE(declared.flags ?? 0, 6);
    local.writeUInt16LE(8, 8);
    local.writeUInt32LE(declared.checksum ?? crc32(bytes), 14);
    local.writeUInt32LE(packed.length, 18);
    local.writeUInt32LE(declared.size ?? bytes.length, 22);
    local.writeUInt16LE(name.length, 26);
    const central = Buffer.alloc(46);
    central.writeUInt32LE(0x02014b50);
    local.copy(central, 6, 4);
    central.writeUInt32LE(offset, 42);
    contents.push(local, name, packed);
    directory.push(central, name);
    offset += local.length + name.length + packed.length;
  }
  const end = Buffer.alloc(22);
  end.writeUInt32LE(0x06054b50);
  for (const at of [8, 10]) end.writeUInt16LE(directory.length / 2, at);
  end.writeUInt32LE(Buffer.concat(directory).length, 12);
  end.writeUInt32LE(offset, 16);
  return Buffer.concat([...contents, ...directory, end]);
}
