/**
 * Plans the changes that an import makes to the residencies of people who have already joined: their relation, first
 * day and last day.
 */
import { createFinding, toLeftOut } from "#shared/tables/findings";
import type { LeftOut } from "#shared/tables/schemas";
import { nameKey } from "#shared/text/name-key";
import type { ContactDoc } from "../contacts/contacts.ts";
import type { Relation, ResidencyDoc } from "../model.ts";
import { formatCellPath, type ImportRow, type RowPerson } from "./list-rows.ts";

/** A verified or upcoming residency, with the name and the verified e-mail address of its user account. */
export interface JoinedResident extends ResidencyDoc {
  account: { displayName: string; email: string | null } | undefined;
}

export interface StayPlan {
  residencyId: string;
  changes: { relation?: Relation; from?: string; to?: string };
  /** The last day of a seller. Unlike `changes.to`, it may have passed. */
  lastDay?: string;
}

export class StayPlanner {
  readonly #byUnit: Map<string, JoinedResident[]>;
  readonly #today: string;
  readonly #skippedItems: LeftOut[];
  readonly #plans = new Map<string, StayPlan>();

  /**
   * Creates a planner for the given residents.
   * @param today the current date in the building's time zone
   */
  constructor(
    residents: readonly JoinedResident[],
    today: string,
    skippedItems: LeftOut[],
  ) {
    this.#byUnit = Map.groupBy(residents, ({ unitId }) => unitId);
    this.#today = today;
    this.#skippedItems = skippedItems;
  }

  /**
   * Plans the changes that this row makes to the person's residency.
   * @param previousContact the person's contact as it was before this row
   * @returns the residency, or undefined if no residency or several match the row
   */
  put(
    row: ImportRow,
    unitId: string,
    person: RowPerson,
    previousContact: ContactDoc | undefined,
  ): JoinedResident | undefined {
    const resident = this.#find(unitId, person, previousContact);
    if (!resident) return undefined;
    const { _id: residencyId } = resident;
    const reportSkipped = (column: keyof StayPlan["changes"], reason: string) =>
      this.#skippedItems.push(
        toLeftOut(
          formatCellPath(row, column),
          createFinding(
            "RESIDENCY_UNCHANGED",
            `does not change the residency, ${reason}; use /residencies/${residencyId}`,
          ),
        ),
      );
    const changes = { ...this.#plans.get(residencyId)?.changes };
    for (const column of ["relation", "from", "to"] as const) {
      const value = person[column];
      if (!value || value === { ...resident, ...changes }[column]) continue;
      // The row repeats the contact's stored value, and the residency has a different value, so the residency was
      // edited later. That edit is kept. For example, importing an old file again must not undo a resident's new
      // move-out date.
      if (value === previousContact?.[column])
        reportSkipped(column, "because the list said the same before");
      else Object.assign(changes, { [column]: value });
    }
    const refusalReason = this.#findRefusalReason({ ...resident, ...changes });
    for (const column of ["from", "to"] as const)
      if (refusalReason && changes[column]) {
        reportSkipped(column, refusalReason);
        delete changes[column];
      }
    if (
      Object.keys(changes).length > 0 &&
      !this.#findRefusalReason({ ...resident, ...changes })
    )
      this.#plans.set(residencyId, { residencyId, changes });
    return resident;
  }

  setLastDay(residencyId: string, lastDay: string): void {
    this.#plans.set(residencyId, { residencyId, changes: {}, lastDay });
  }

  changes = (): StayPlan[] => [...this.#plans.values()];

  /**
   * Returns why the import can't set these dates, or undefined if it can. A row must not take away a resident's
   * access.
   */
  #findRefusalReason({ status, from, to }: JoinedResident): string | undefined {
    if (to && (to < this.#today || (from && to < from)))
      return "because that would end it";
    return status === "verified" && from && from > this.#today
      ? "which has begun"
      : undefined;
  }

  /**
   * Finds the residency of the person in a row: by the linked contact, by e-mail address, or by name if neither the row
   * nor the account has an address. Returns undefined unless exactly one residency matches.
   */
  #find(
    unitId: string,
    { email, name }: RowPerson,
    previousContact: ContactDoc | undefined,
  ): JoinedResident | undefined {
    const [match, secondMatch] = (this.#byUnit.get(unitId) ?? []).filter(
      ({ userId, account }) =>
        userId === previousContact?.userId ||
        (email
          ? email === account?.email
          : account?.email === null &&
            nameKey(account.displayName) === nameKey(name ?? "")),
    );
    return secondMatch ? undefined : match;
  }
}
