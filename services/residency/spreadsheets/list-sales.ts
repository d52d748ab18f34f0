/** Asks about each owner whom an import omits while it adds another owner: has the unit been sold, or do both own it? */
import type { FieldError } from "#backbone/basics";
import { addDays } from "#shared/days";
import { createFinding } from "#shared/tables/findings";
import type { ContactDoc } from "../contacts/contacts.ts";
import type { AnswerOptions, KnownPerson } from "./list-known.ts";
import { formatCellPath, type ImportRow } from "./list-rows.ts";

export interface NewOwner {
  row: ImportRow;
  contact: ContactDoc;
  /** The first day as an owner, if the row gives one. */
  from: string | undefined;
}

interface Sale {
  seller: KnownPerson;
  lastDay: string;
  /** True if the seller has joined, and the last day has passed. */
  losesAccess: boolean;
}

export const getName = ({ name, email }: Pick<ContactDoc, "name" | "email">): string =>
  name ?? email ?? "";

/**
 * Applies the answers about the omitted owners whose time in a unit overlaps that of a new owner. A sale ends the
 * seller's time on the day before the first buyer's first day, so it stays a question until the file has that day.
 */
export function planSales(
  newOwners: readonly NewOwner[],
  omittedOwners: readonly KnownPerson[],
  { answers, today }: AnswerOptions,
): { questions: FieldError[]; jointOwners: ContactDoc[]; sales: Sale[] } {
  const ownersByUnit = Map.groupBy(
    newOwners.toSorted((a, b) => (a.from ?? "9").localeCompare(b.from ?? "9")),
    ({ contact }) => contact.unitId,
  );
  const plan: ReturnType<typeof planSales> = {
    questions: [],
    jointOwners: [],
    sales: [],
  };
  for (const omitted of omittedOwners) {
    const buyers = (ownersByUnit.get(omitted.unitId) ?? []).filter(
      ({ from = today, contact: { to } }) =>
        (omitted.to ?? from) >= from && (!to || to >= (omitted.from ?? "")),
    );
    if (!buyers[0]) continue;
    const sale = toSale(omitted, buyers[0], today);
    const answer = answers.get(omitted.id);
    if (answer === "joint")
      plan.jointOwners.push(...buyers.map(({ contact }) => contact));
    else if (answer === "sold" && sale) plan.sales.push(sale);
    else plan.questions.push(buildQuestion(omitted, buyers[0], sale));
  }
  return plan;
}

function toSale(
  seller: KnownPerson,
  { from }: NewOwner,
  today: string,
): Sale | undefined {
  if (!from || from <= (seller.from ?? "")) return undefined;
  const lastDay = addDays(from, -1);
  return { seller, lastDay, losesAccess: !!seller.residencyId && lastDay < today };
}

function buildQuestion(
  omitted: KnownPerson,
  { row, contact }: NewOwner,
  sale: Sale | undefined,
): FieldError {
  const [formerName, personId] = [getName(omitted), omitted.id];
  const effect = sale?.losesAccess ? " and ends the access at once" : "";
  const advice = sale
    ? `answer ${personId}:sold, which makes ${sale.lastDay} the last day${effect}`
    : "give this row the buyer's first day, which must be after the seller's";
  return {
    path: formatCellPath(row, "name"),
    ...createFinding(
      "OWNER_OMITTED",
      `adds an owner, and the list omits ${formerName}. For joint owners, answer ${personId}:joint. For a sale, ${advice}`,
      {
        formerName,
        name: getName(contact),
        personId,
        ...(sale && { lastDay: sale.lastDay, losesAccess: sale.losesAccess }),
      },
    ),
  };
}
