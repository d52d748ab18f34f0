/** Builds bank statements in CAMT.053. */
export interface Entry {
  amount: string;
  day?: string;
  text?: string;
  iban?: string;
  name?: string;
  bankReference?: string;
  direction?: "CRDT" | "DBIT";
}

export const IBAN = "DE89370400440532013000";

const optional = (name: string, value: string | undefined): string =>
  value === undefined ? "" : `<${name}>${value}</${name}>`;

/** Returns an entry's XML without line breaks, so that each entry is one line of the file. */
const entryXml = ({
  amount,
  day = "2026-12-20",
  direction = "CRDT",
  ...more
}: Entry): string =>
  [
    `<Ntry><Amt Ccy="EUR">${amount}</Amt><CdtDbtInd>${direction}</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts>`,
    `<BookgDt><Dt>${day}</Dt></BookgDt>${optional("AcctSvcrRef", more.bankReference)}<NtryDtls><TxDtls>`,
    `<RltdPties><Dbtr><Pty>${optional("Nm", more.name)}</Pty></Dbtr>`,
    more.iban === undefined
      ? ""
      : `<DbtrAcct><Id><IBAN>${more.iban}</IBAN></Id></DbtrAcct>`,
    `</RltdPties><RmtInf>${optional("Ustrd", more.text)}</RmtInf></TxDtls></NtryDtls></Ntry>`,
  ].join("");

export const camt = (entries: readonly Entry[], iban = IBAN): string =>
  [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt>',
    `<Stmt><Id>1</Id><Acct><Id><IBAN>${iban}</IBAN></Id><Ccy>EUR</Ccy></Acct>`,
    ...entries.map(entryXml),
    "</Stmt></BkToCstmrStmt></Document>",
  ].join("\n");
