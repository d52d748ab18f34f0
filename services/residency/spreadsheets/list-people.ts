/** Plans what the rows of an import mean for the contacts and the residencies, and asks where that is unclear. */
import type { FieldError } from "#backbone/basics";
import type { LeftOut } from "#shared/tables/schemas";
import type { ContactDoc } from "../contacts/contacts.ts";
import type { UnitDoc } from "../model.ts";
import type { Changes } from "./change-tracker.ts";
import { type ContactOptions, ContactPlanner } from "./list-contacts.ts";
import {
  type BuildingState,
  hasLeft,
  type KnownPerson,
  listKnownPeople,
} from "./list-known.ts";
import type { ImportRow, RowPerson } from "./list-rows.ts";
import { getName, type NewOwner, planSales } from "./list-sales.ts";
import { type StayPlan, StayPlanner } from "./list-stays.ts";
import { SuccessionChecker } from "./list-successions.ts";
import { createAddressMapper } from "./listed-address.ts";

export interface PeoplePlan {
  people: Changes<ContactDoc>;
  /**
   * The `_id`s of the stored contacts to delete. The import changes their e-mail address, which is part of the `_id`,
   * so they are inserted again under a new `_id`.
   */
  replaced: string[];
  stays: StayPlan[];
  /** The people who had no last day and get one, by the id of their residency, or else of their contact. */
  leavers: { unitId: string; stayId: string }[];
  /** What the rows leave unclear. The plan assumes that each such row adds its person, and that nobody has sold. */
  questions: FieldError[];
  sellers: { name: string; lastDay: string; losesAccess: boolean }[];
  /** The new owners who are confirmed to share their unit with an earlier owner. */
  jointOwners: ContactDoc[];
  addedPeople: { unitName: string; name: string }[];
  leftOut: LeftOut[];
}

export class PeoplePlanner {
  readonly #options: ContactOptions;
  readonly #notes: Pick<PeoplePlan, "questions" | "leftOut"> = {
    questions: [],
    leftOut: [],
  };
  readonly #knownPeople: KnownPerson[];
  readonly #formerPeople: readonly KnownPerson[];
  readonly #contacts: ContactPlanner;
  readonly #stays: StayPlanner;
  readonly #successions: SuccessionChecker;
  readonly #toListedAddress: ReturnType<typeof createAddressMapper>;
  readonly #listedResidencyIds = new Set<string>();
  readonly #newOwners: NewOwner[] = [];
  readonly #addedPeople: PeoplePlan["addedPeople"] = [];
  constructor(building: BuildingState, options: ContactOptions) {
    this.#options = options;
    this.#toListedAddress = createAddressMapper(building.people, building.joined);
    this.#knownPeople = listKnownPeople(building);
    this.#formerPeople = [
      ...building.former,
      ...this.#knownPeople.filter((known) => hasLeft(known, options.today)),
    ];
    this.#contacts = new ContactPlanner(building, options, this.#notes.leftOut);
    this.#stays = new StayPlanner(building.joined, options.today, this.#notes.leftOut);
    this.#successions = new SuccessionChecker(
      this.#knownPeople,
      building,
      options,
      this.#notes,
    );
  }

  put(
    row: ImportRow,
    { _id: unitId, name: unitName }: UnitDoc,
    rowPerson: RowPerson,
  ): void {
    const checked = this.#successions.check(
      row,
      unitId,
      this.#contacts.dropSharedAddress(
        row,
        unitId,
        this.#toListedAddress(unitId, rowPerson),
      ),
    );
    if (!checked) return;
    const person = this.#contacts.addStoredAddress(unitId, checked.person);
    const { before, contact } = this.#contacts.put(row, unitId, { ...checked, person });
    const resident = this.#stays.put(row, unitId, person, before);
    if (resident) this.#listedResidencyIds.add(resident._id);
    const isAdded = before ? beginsNewStay(before, contact) : !resident;
    if (isAdded) this.#addedPeople.push({ unitName, name: getName(contact) });
    if (person.relation !== "owner") return;
    // The unchanged first day of a tenant who buys the unit is that of the lease, and not that of the sale.
    const from = person.from === checked.match?.from ? null : person.from;
    if (isAdded || (resident ?? before)?.relation !== "owner")
      this.#newOwners.push({ row, contact, from: from ?? undefined });
  }

  /** Plans the sales, and returns all changes. Call it after the last row. */
  finish(): PeoplePlan {
    const omitted = this.#knownPeople.filter(
      (known) =>
        !this.#listedResidencyIds.has(known.residencyId ?? "") &&
        !this.#contacts.isInFile(known),
    );
    this.#contacts.markInheritedFirstDays([...this.#formerPeople, ...omitted]);
    const { sales, jointOwners, questions } = planSales(
      this.#newOwners,
      omitted.filter(({ relation }) => relation === "owner"),
      this.#options,
    );
    for (const { seller, lastDay } of sales)
      if (seller.residencyId) this.#stays.setLastDay(seller.residencyId, lastDay);
      else if (seller.contact) this.#contacts.setLastDay(seller.contact, lastDay);
    const [people, stays] = [this.#contacts.changes(), this.#stays.changes()];
    const lastDays = new Map([
      ...[...people.added, ...people.changed].map(({ id, to }) => [id, to] as const),
      ...stays.map(
        (stay) => [stay.residencyId, stay.lastDay ?? stay.changes.to] as const,
      ),
    ]);
    return {
      people,
      replaced: [...this.#contacts.replaced],
      stays,
      leavers: this.#knownPeople
        .filter(({ id, to }) => !to && lastDays.get(id))
        .map(({ id, unitId }) => ({ unitId, stayId: id })),
      questions: [...this.#notes.questions, ...questions],
      sellers: sales.map(({ seller, ...sale }) => ({ name: getName(seller), ...sale })),
      jointOwners,
      addedPeople: this.#addedPeople,
      leftOut: this.#notes.leftOut,
    };
  }
}

/** Returns whether a change gives the contact another person, or brings back one who has left. */
const beginsNewStay = (before: ContactDoc, after: ContactDoc): boolean =>
  (after.predecessors?.length ?? 0) > (before.predecessors?.length ?? 0) ||
  (!!before.to && after.to === null);
