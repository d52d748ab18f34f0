/**
 * Parses CAMT.052, .053 and .054 files (ISO 20022) of any version. A SAX parser is used, because it needs no tree for
 * 10,000 entries and gives errors a line number. A DOCTYPE is rejected, which prevents entity expansion and external
 * entity (XXE) attacks. The functions are pure.
 */
import sax, { type QualifiedTag } from "sax";
import { findAmount, findText, parseCamtEntry, type XmlElement } from "./camt-entry.ts";
import { throwInvalidFile } from "./errors.ts";
import { type MessageType, parseBankDay, type Statement } from "./parsed-statement.ts";

/**
 * Finds the message type in an XML namespace. The pattern is not anchored, because Austrian and Swiss banks use
 * namespaces of their own.
 */
export const CAMT_MESSAGE = /camt\.05[234](?=\.\d)/;
const STATEMENT_TAGS = new Set(["Rpt", "Stmt", "Ntfctn"]);
const MAX_DEPTH = 40;

/**
 * An XML element that the parser has entered but not left yet, and whose values are being collected. `depth` is its
 * nesting level.
 */
interface OpenElement {
  values: XmlElement;
  depth: number;
  line: number;
}

/**
 * Parses a CAMT file into its statements.
 * @param file the file's name for error messages, if the file is part of an archive
 * @throws StatementInvalidError
 */
export function parseCamt(xml: string, file?: string): Statement[] {
  const parser = sax.parser(true, { xmlns: true, position: true, trim: true });
  const fail = (fault: string, line = parser.line + 1): never =>
    throwInvalidFile(file, line, fault);
  const statements: Statement[] = [];
  const path: string[] = [];
  const openElements: OpenElement[] = [];
  let messageType: MessageType = "camt.053";
  let text = "";
  let currency = "";
  let header: XmlElement = [];
  let balances: XmlElement[] = [];
  let payments: XmlElement[] = [];
  let entries: Statement["entries"] = [];

  const closeElement = (name: string, { values, line }: OpenElement): void => {
    if (name === "GrpHdr") header = values;
    else if (name === "Bal") balances.push(values);
    else if (name === "TxDtls") payments.push(values);
    else if (name === "Ntry") {
      const ownIban = findText(openElements[0]?.values ?? [], "Acct/Id/IBAN");
      for (const entry of parseCamtEntry(values, payments, ownIban, (fault) =>
        fail(fault, line),
      ))
        entries.push(entry);
      payments = [];
    } else {
      statements.push({
        message: messageType,
        account:
          readAccount(values) ?? fail("A statement does not name its account.", line),
        entries,
        ...readBalances(balances),
        continues: [...header, ...values].some(
          ({ path, text }) => path.endsWith("Pgntn/PgNb") && Number(text) > 1,
        ),
      });
      [entries, balances] = [[], []];
    }
  };

  parser.onerror = (error) => fail(`${error.message.split("\n")[0]}.`);
  parser.ondoctype = () => fail("A document type (DOCTYPE) is not allowed.");
  parser.onopentag = (tag) => {
    const { local, uri, attributes } = tag as QualifiedTag;
    if (path.length === 0) messageType = parseMessageType(local, uri, fail);
    if (path.length === MAX_DEPTH) fail("The elements are nested too deeply.");
    path.push(local);
    text = "";
    currency = attributes.Ccy?.value ?? currency;
    if (isCollected(path))
      openElements.push({ values: [], depth: path.length, line: parser.line + 1 });
  };
  parser.ontext = (chunk) => {
    text += chunk;
  };
  parser.oncdata = parser.ontext;
  parser.onclosetag = () => {
    const innermost = openElements.at(-1);
    if (innermost && text !== "")
      innermost.values.push({
        path: path.slice(innermost.depth).join("/"),
        text,
        currency,
      });
    const name = path.pop() ?? "";
    text = "";
    if (!innermost || innermost.depth <= path.length) return;
    openElements.pop();
    closeElement(name, innermost);
  };
  parser.write(xml).close();
  if (statements.length === 0) fail("There is no statement (Rpt, Stmt or Ntfctn) in it.");
  return statements;
}

function parseMessageType(
  local: string,
  uri: string,
  fail: (fault: string) => never,
): MessageType {
  const [messageType] = (local === "Document" && CAMT_MESSAGE.exec(uri)) || [];
  const root = uri === "" ? local : `${local} of ${uri}`;
  return (
    (messageType as MessageType | undefined) ??
    fail(`This is no CAMT.052, .053 or .054: it begins with ${root}.`)
  );
}

function isCollected(path: readonly string[]): boolean {
  const [, , part = "", child] = path;
  if (!STATEMENT_TAGS.has(part)) return path.length === 3 && part === "GrpHdr";
  if (path.length <= 4) return child === undefined || child === "Bal" || child === "Ntry";
  return child === "Ntry" && path.at(-1) === "TxDtls";
}

function readAccount(statement: XmlElement): string | undefined {
  const number = findText(
    statement,
    "Acct/Id/Othr/Id",
    "Acct/Id/PrtryAcct/Id",
    "Acct/Id/BBAN",
  );
  const bank = findText(
    statement,
    ...["ClrSysMmbId/MmbId", "BIC", "BICFI"].map((id) => `Acct/Svcr/FinInstnId/${id}`),
  );
  return (
    findText(statement, "Acct/Id/IBAN") ??
    (number && bank && !number.includes("/") ? `${bank}/${number}` : number)
  );
}

/**
 * Reads the booked opening and closing balances of a statement. A page of a longer statement begins or ends with an
 * interim balance (`ITBD`), which is then used instead.
 */
function readBalances(
  balanceElements: readonly XmlElement[],
): Pick<Statement, "balances" | "closing"> {
  const filterByType = (...types: readonly string[]): XmlElement[] =>
    balanceElements.filter((balance) =>
      types.includes(findText(balance, "Tp/CdOrPrtry/Cd", "Tp/Cd") ?? ""),
    );
  const interimBalances = filterByType("ITBD");
  const openingElement =
    filterByType("OPBD")[0] ?? filterByType("PRCD")[0] ?? interimBalances.shift();
  const [finalElement] = filterByType("CLBD");
  const closingElement = finalElement ?? interimBalances.pop();
  const currency =
    (openingElement ?? closingElement)?.find(({ path }) => path === "Amt")?.currency ??
    "";
  const [opening, closing] = [openingElement, closingElement].map((balance = []) => {
    const minorUnits = findAmount(balance, currency, "Amt");
    return minorUnits && findText(balance, "CdtDbtInd") === "DBIT"
      ? -minorUnits
      : minorUnits;
  });
  if (closing === undefined) return { balances: null };
  const day = parseBankDay(
    findText(finalElement ?? [], "Dt/Dt", "Dt/DtTm")?.slice(0, 10) ?? "",
  );
  return {
    balances: opening === undefined ? null : { opening, closing },
    ...(day && { closing: { day, amount: closing } }),
  };
}
