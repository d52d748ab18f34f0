/**
 * Parses CAMT.053 (ISO 20022) bank statements of any version. SAX parsing avoids a tree for 10,000 entries, and gives
 * errors a line number. A DOCTYPE is rejected, which prevents entity expansion and external entity (XXE) attacks. Pure.
 */
import sax, { type QualifiedTag } from "sax";
import { type Credit, minorOf, type Statement } from "./credit.ts";
import { StatementInvalidError } from "./errors.ts";

const NAMESPACE = /^urn:iso:std:iso:20022:tech:xsd:camt\.053\.\d/;
const MAX_DEPTH = 40;

/** A partly parsed entry, or one payment of a batch entry. */
interface Part {
  amount?: { value: string; currency: string };
  direction?: string;
  day?: string;
  bankReference?: string;
  name?: string;
  iban?: string;
  text: string[];
}

/** The paths of values within an entry (`Ntry`) or one of its payments (`TxDtls`). */
const TEXTS: readonly [RegExp, (part: Part, value: string) => void][] = [
  [/^CdtDbtInd$/, (part, value) => set(part, "direction", value)],
  [/^BookgDt\/(Dt|DtTm)$/, (part, value) => set(part, "day", value.slice(0, 10))],
  [/^(Refs\/)?AcctSvcrRef$/, (part, value) => set(part, "bankReference", value)],
  [/^RltdPties\/Dbtr\/(Pty\/)?Nm$/, (part, value) => set(part, "name", value)],
  [/^RltdPties\/DbtrAcct\/Id\/IBAN$/, (part, value) => set(part, "iban", value)],
  [
    /^RmtInf\/(Ustrd|Strd\/CdtrRefInf\/Ref)$/,
    (part, value) => void part.text.push(value),
  ],
  [
    /^Refs\/EndToEndId$/,
    (part, value) => void (value !== "NOTPROVIDED" && part.text.push(value)),
  ],
];
const AMOUNT = /^(Amt|AmtDtls\/TxAmt\/Amt)$/;

function set<K extends Exclude<keyof Part, "text" | "amount">>(
  part: Part,
  field: K,
  value: string,
): void {
  part[field] ??= value;
}

/** @throws StatementInvalidError */
export function parseCamt(xml: string): Statement[] {
  const parser = sax.parser(true, { xmlns: true, position: true, trim: true });
  const fail = (fault: string, line = parser.line + 1): never => {
    throw new StatementInvalidError(line, fault);
  };
  const statements: Statement[] = [];
  const path: string[] = [];
  let text = "";
  let currency = "";
  let entry: { part: Part; line: number; at: number } | undefined;
  let payment: { part: Part; at: number } | undefined;
  let payments: Part[] = [];

  const book = (statement: Statement, { part, line }: { part: Part; line: number }) => {
    if (part.direction === "DBIT") statement.debits++;
    else
      for (const one of wholeOf(part, payments))
        statement.credits.push(creditOf(one, (fault) => fail(fault, line)));
  };

  parser.onerror = (error) => fail(`${error.message.split("\n")[0]}.`);
  parser.ondoctype = () => fail("A document type (DOCTYPE) is not allowed.");
  parser.onopentag = (tag) => {
    const { local, uri, attributes } = tag as QualifiedTag;
    if (path.length === 0 && !isCamt(local, uri))
      fail(`This is no CAMT.053: it begins with ${fullName(local, uri)}.`);
    if (path.length === MAX_DEPTH) fail("The elements are nested too deeply.");
    path.push(local);
    text = "";
    currency = attributes.Ccy?.value ?? currency;
    if (local === "Stmt" && path.length === 3)
      statements.push({ iban: "", credits: [], debits: 0 });
    if (local === "Ntry" && path.length === 4) {
      entry = { part: { text: [] }, line: parser.line + 1, at: path.length };
      payments = [];
    }
    if (local === "TxDtls" && entry) {
      payment = { part: { text: [] }, at: path.length };
      payments.push(payment.part);
    }
  };
  parser.ontext = (piece) => {
    text += piece;
  };
  parser.oncdata = parser.ontext;
  parser.onclosetag = () => {
    const statement = statements.at(-1);
    const place = payment ?? entry;
    if (place && text !== "")
      keep(place.part, path.slice(place.at).join("/"), text, currency);
    if (statement && path.slice(2).join("/") === "Stmt/Acct/Id/IBAN")
      statement.iban = text;
    const closed = path.pop();
    text = "";
    if (closed === "TxDtls") payment = undefined;
    if (closed !== "Ntry" || !entry || !statement) return;
    book(statement, entry);
    entry = undefined;
  };
  parser.write(xml).close();
  if (statements.length === 0) fail("There is no statement (Stmt) in it.");
  for (const { iban } of statements)
    if (iban === "") fail("A statement does not name its account by an IBAN.");
  return statements;
}

const isCamt = (local: string, uri: string): boolean =>
  local === "Document" && NAMESPACE.test(uri);

const fullName = (local: string, uri: string): string =>
  uri === "" ? local : `${local} of ${uri}`;

function keep(part: Part, place: string, value: string, currency: string): void {
  if (AMOUNT.test(place)) part.amount ??= { value, currency };
  for (const [form, put] of TEXTS) if (form.test(place)) put(part, value);
}

/** Splits a batch entry into its payments, which inherit missing fields from the entry. */
function wholeOf(entry: Part, payments: readonly Part[]): Part[] {
  if (payments.length === 0) return [entry];
  const [only] = payments;
  if (payments.length === 1 && only)
    return [{ ...entry, ...only, amount: entry.amount ?? only.amount } as Part];
  return payments.map((payment) => {
    const { amount: _, ...shared } = entry;
    return { ...shared, ...payment };
  });
}

function creditOf(part: Part, fail: (fault: string) => never): Credit {
  const { amount, day = "", bankReference = null, name = null, iban = null, text } = part;
  if (!amount) return fail("An entry has no amount.");
  if (!/^\d{4}-\d\d-\d\d$/.test(day))
    return fail("An entry does not say on which day it was booked.");
  const minor = minorOf(amount.value, amount.currency);
  if (minor === undefined)
    return fail(`${amount.value} ${amount.currency} is no amount of money.`);
  return {
    day,
    amount: minor,
    currency: amount.currency,
    bankReference,
    name,
    iban,
    text: text.join(" "),
  };
}
