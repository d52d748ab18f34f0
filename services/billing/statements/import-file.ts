/** Turns a statement file into transfers. Runs in a worker thread. */
import { excerpt } from "#backbone/basics";
import { type Packed, pack } from "#shared/workers/packed";
import { plainIban } from "../invoicing/iban.ts";
import type { Credit } from "./credit.ts";
import { OtherAccountError, StatementTooLargeError } from "./errors.ts";
import { type TransferDoc, transfersOf } from "./model.ts";
import { readStatements } from "./read.ts";

/** More than fit into the largest CAMT.053 file. */
export const MAX_TRANSFERS = 100_000;
/** Characters. Banks pass on 140 of a text and of a name. */
export const MAX_PURPOSE = 10_000;
export const MAX_PAYER = 500;

function checkSizes(credits: readonly Credit[]): void {
  if (credits.length > MAX_TRANSFERS)
    throw new StatementTooLargeError(`${MAX_TRANSFERS} incoming payments`);
  for (const { text, name, iban } of credits) {
    if (text.length > MAX_PURPOSE)
      throw new StatementTooLargeError(`${MAX_PURPOSE} characters in a payment's text`);
    if ([name, iban].some((one) => (one?.length ?? 0) > MAX_PAYER))
      throw new StatementTooLargeError(
        `${MAX_PAYER} characters in a payer's name or IBAN`,
      );
  }
}

/** @param own the building's IBAN @throws StatementInvalidError, OtherAccountError, StatementTooLargeError */
export async function transfersInFile(
  file: Buffer,
  own: string,
  about: Parameters<typeof transfersOf>[2],
): Promise<{ transfers: Packed<TransferDoc>; debits: number }> {
  const { form, statements } = readStatements(file);
  const foreign = statements.find(({ iban }) => plainIban(iban) !== own);
  if (foreign) throw new OtherAccountError(excerpt(foreign.iban, MAX_PAYER), own);
  const credits = statements.flatMap((statement) => statement.credits);
  checkSizes(credits);
  return {
    transfers: await pack(transfersOf(credits, form, about)),
    debits: statements.reduce((sum, statement) => sum + statement.debits, 0),
  };
}
