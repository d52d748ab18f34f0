/**
 * Parses CAMT.052, .053 and .054 (ISO 20022) of any version. SAX parsing avoids a tree for 10,000 entries, and gives
 * errors a line number. A DOCTYPE is rejected, which prevents entity expansion and external entity (XXE) attacks. Pure.
 */
import sax, { type QualifiedTag } from "sax";
import { type Element, entriesOf, minorIn, textAt } from "./camt-entry.ts";
import { dayOf, type Message, type Statement } from "./credit.ts";
import { failIn } from "./errors.ts";

/** Austrian and Swiss banks put the message's name into namespaces of their own. */
export const CAMT_MESSAGE = /camt\.05[234](?=\.\d)/;
const STATEMENTS = new Set(["Rpt", "Stmt", "Ntfctn"]);
const MAX_DEPTH = 40;

/** An element whose values are being collected. `depth` is the length of its path. */
interface Open {
  values: Element;
  depth: number;
  line: number;
}

/** @param file its name, if it is part of an archive @throws StatementInvalidError */
export function parseCamt(xml: string, file?: string): Statement[] {
  const parser = sax.parser(true, { xmlns: true, position: true, trim: true });
  const fail = (fault: string, line = parser.line + 1): never =>
    failIn(file, line, fault);
  const statements: Statement[] = [];
  const path: string[] = [];
  const open: Open[] = [];
  let message: Message = "camt.053";
  let text = "";
  let currency = "";
  let header: Element = [];
  let balances: Element[] = [];
  let payments: Element[] = [];
  let entries: Statement["entries"] = [];

  const close = (name: string, { values, line }: Open): void => {
    if (name === "GrpHdr") header = values;
    else if (name === "Bal") balances.push(values);
    else if (name === "TxDtls") payments.push(values);
    else if (name === "Ntry") {
      const own = textAt(open[0]?.values ?? [], "Acct/Id/IBAN");
      for (const entry of entriesOf(values, payments, own, (fault) => fail(fault, line)))
        entries.push(entry);
      payments = [];
    } else {
      statements.push({
        message,
        account:
          accountOf(values) ?? fail("A statement does not name its account.", line),
        entries,
        ...readBalances(balances),
        continues: [...header, ...values].some(
          ({ place, text }) => place.endsWith("Pgntn/PgNb") && Number(text) > 1,
        ),
      });
      [entries, balances] = [[], []];
    }
  };

  parser.onerror = (error) => fail(`${error.message.split("\n")[0]}.`);
  parser.ondoctype = () => fail("A document type (DOCTYPE) is not allowed.");
  parser.onopentag = (tag) => {
    const { local, uri, attributes } = tag as QualifiedTag;
    if (path.length === 0) message = messageOf(local, uri, fail);
    if (path.length === MAX_DEPTH) fail("The elements are nested too deeply.");
    path.push(local);
    text = "";
    currency = attributes.Ccy?.value ?? currency;
    if (isCollected(path))
      open.push({ values: [], depth: path.length, line: parser.line + 1 });
  };
  parser.ontext = (piece) => {
    text += piece;
  };
  parser.oncdata = parser.ontext;
  parser.onclosetag = () => {
    const inner = open.at(-1);
    if (inner && text !== "")
      inner.values.push({ place: path.slice(inner.depth).join("/"), text, currency });
    const name = path.pop() ?? "";
    text = "";
    if (!inner || inner.depth <= path.length) return;
    open.pop();
    close(name, inner);
  };
  parser.write(xml).close();
  if (statements.length === 0) fail("There is no statement (Rpt, Stmt or Ntfctn) in it.");
  return statements;
}

function messageOf(local: string, uri: string, fail: (fault: string) => never): Message {
  const [message] = (local === "Document" && CAMT_MESSAGE.exec(uri)) || [];
  const root = uri === "" ? local : `${local} of ${uri}`;
  return (
    (message as Message | undefined) ??
    fail(`This is no CAMT.052, .053 or .054: it begins with ${root}.`)
  );
}

function isCollected(path: readonly string[]): boolean {
  const [, , part = "", child] = path;
  if (!STATEMENTS.has(part)) return path.length === 3 && part === "GrpHdr";
  if (path.length <= 4) return child === undefined || child === "Bal" || child === "Ntry";
  return child === "Ntry" && path.at(-1) === "TxDtls";
}

function accountOf(statement: Element): string | undefined {
  const number = textAt(
    statement,
    "Acct/Id/Othr/Id",
    "Acct/Id/PrtryAcct/Id",
    "Acct/Id/BBAN",
  );
  const bank = textAt(
    statement,
    ...["ClrSysMmbId/MmbId", "BIC", "BICFI"].map((id) => `Acct/Svcr/FinInstnId/${id}`),
  );
  return (
    textAt(statement, "Acct/Id/IBAN") ??
    (number && bank && !number.includes("/") ? `${bank}/${number}` : number)
  );
}

/** The booked balances. Those between the pages of a statement are interim ones (`ITBD`). */
function readBalances(all: readonly Element[]): Pick<Statement, "balances" | "closing"> {
  const ofType = (...types: readonly string[]): Element[] =>
    all.filter((one) => types.includes(textAt(one, "Tp/CdOrPrtry/Cd", "Tp/Cd") ?? ""));
  const interim = ofType("ITBD");
  const first = ofType("OPBD")[0] ?? ofType("PRCD")[0] ?? interim.shift();
  const [final] = ofType("CLBD");
  const last = final ?? interim.pop();
  const currency = (first ?? last)?.find(({ place }) => place === "Amt")?.currency ?? "";
  const [opening, closing] = [first, last].map((balance = []) => {
    const minor = minorIn(balance, currency, "Amt");
    return minor && textAt(balance, "CdtDbtInd") === "DBIT" ? -minor : minor;
  });
  if (closing === undefined) return { balances: null };
  const day = dayOf(textAt(final ?? [], "Dt/Dt", "Dt/DtTm")?.slice(0, 10) ?? "");
  return {
    balances: opening === undefined ? null : { opening, closing },
    ...(day && { closing: { day, amount: closing } }),
  };
}
