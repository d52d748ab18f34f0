/** What a row changes in the residency of somebody who has joined. */
import { finding, toLeftOut } from "#shared/tables/findings";
import type { LeftOut } from "#shared/tables/schemas";
import { nameKey } from "#shared/text/name-key";
import type { ContactDoc } from "../contacts/contacts.ts";
import type { Relation, ResidencyDoc } from "../model.ts";
import { type PlacedRow, placeOf, type RowPerson } from "./list-rows.ts";

/** A current or future residency, with the name and the verified address of its account. */
export interface Joined extends ResidencyDoc {
  account: { displayName: string; email: string | null } | undefined;
}

export interface StayPlan {
  residencyId: string;
  changes: { relation?: Relation; from?: string; to?: string };
}

export class Stays {
  readonly #byUnit: Map<string, Joined[]>;
  readonly #today: string;
  readonly #leftOut: LeftOut[];
  readonly #plans = new Map<string, StayPlan>();

  /** @param today in the building's time zone */
  constructor(joined: readonly Joined[], today: string, leftOut: LeftOut[]) {
    this.#byUnit = Map.groupBy(joined, ({ unitId }) => unitId);
    this.#today = today;
    this.#leftOut = leftOut;
  }

  /** @param listed the person's entry before this row @returns their residency */
  put(
    row: PlacedRow,
    unitId: string,
    person: RowPerson,
    listed: ContactDoc | undefined,
  ): Joined | undefined {
    const resident = this.#find(unitId, person, listed);
    if (!resident) return undefined;
    const { _id: residencyId } = resident;
    const leave = (column: keyof StayPlan["changes"], why: string) =>
      this.#leftOut.push(
        toLeftOut(
          placeOf(row, column),
          finding(
            "RESIDENCY_UNCHANGED",
            `does not change the residency, ${why}; use /residencies/${residencyId}`,
          ),
        ),
      );
    const changes = { ...this.#plans.get(residencyId)?.changes };
    for (const column of ["relation", "from", "to"] as const) {
      const value = person[column];
      if (!value || value === { ...resident, ...changes }[column]) continue;
      // Importing an old file again must not undo a notice, for example.
      if (value === listed?.[column])
        leave(column, "because the list said the same before");
      else Object.assign(changes, { [column]: value });
    }
    const obstacle = this.#obstacle({ ...resident, ...changes });
    for (const column of ["from", "to"] as const)
      if (obstacle && changes[column]) {
        leave(column, obstacle);
        delete changes[column];
      }
    if (Object.keys(changes).length > 0 && !this.#obstacle({ ...resident, ...changes }))
      this.#plans.set(residencyId, { residencyId, changes });
    return resident;
  }

  changes = (): StayPlan[] => [...this.#plans.values()];

  /** An import moves nobody out. */
  #obstacle({ status, from, to }: Joined): string | undefined {
    if (to && (to < this.#today || (from && to < from)))
      return "because that would end it";
    return status === "verified" && from && from > this.#today
      ? "which has begun"
      : undefined;
  }

  /** As the export writes people: by their entry, their address, or their name if they have neither. */
  #find(
    unitId: string,
    { email, name }: RowPerson,
    listed: ContactDoc | undefined,
  ): Joined | undefined {
    const [only, other] = (this.#byUnit.get(unitId) ?? []).filter(
      ({ userId, account }) =>
        userId === listed?.userId ||
        (email
          ? email === account?.email
          : account?.email === null &&
            nameKey(account.displayName) === nameKey(name ?? "")),
    );
    return other ? undefined : only;
  }
}
