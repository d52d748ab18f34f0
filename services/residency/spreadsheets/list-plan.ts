/**
 * Computes the new and changed units and contacts for an import. A dry run reports the same plan that a real import
 * carries out. A row with an error is skipped as a whole, and an import never deletes a unit or a person.
 */

import { type FieldError, normalizeLine } from "#backbone/basics";
import type { PhoneParser } from "#shared/formats/phone";
import type { CellResult } from "#shared/tables/columns";
import {
  createFinding,
  type Finding,
  findTextProblem,
  toLeftOut,
} from "#shared/tables/findings";
import { readFloor } from "#shared/tables/floors";
import type { LeftOut } from "#shared/tables/schemas";
import { nameKey, unitKey } from "#shared/text/name-key";
import { contactKey } from "../contacts/contact-key.ts";
import type { ContactDoc } from "../contacts/contacts.ts";
import { applyContactChanges, toPredecessor } from "../contacts/correct-contact.ts";
import type { UnitDoc } from "../model.ts";
import { MAX_STAIRCASE_LENGTH } from "../schemas.ts";
import { changeShare } from "../units/history.ts";
import { UnitsByName } from "../units/units-by-name.ts";
import {
  type AnswerOptions,
  type BuildingState,
  type KnownPerson,
  listKnownPeople,
} from "./list-known.ts";
import {
  type Column,
  formatCellPath,
  getCellText,
  type ImportRow,
  type RowPerson,
  readLine,
  readPerson,
} from "./list-rows.ts";
import { getName, type NewOwner, planSales } from "./list-sales.ts";
import {
  computeShareFactor,
  readArea,
  readShare,
  reconcileShareFactor,
} from "./list-shares.ts";
import { type StayPlan, StayPlanner } from "./list-stays.ts";
import { type CheckedRow, SuccessionChecker } from "./list-successions.ts";
import { createAddressMapper } from "./listed-address.ts";

export interface PlanOptions extends AnswerOptions {
  now: Date;
  newId: () => string;
  required: readonly Column[];
  readPhone: PhoneParser;
  /** If true, units that don't exist yet are created. Otherwise an unknown unit is an error. */
  addsUnits: boolean;
  /**
   * If true, the valid rows are imported even if others are invalid. Otherwise one invalid row rejects the whole
   * import.
   */
  partial: boolean;
  /** The factor by which the shares are multiplied. If absent, it is derived from their decimal places. */
  shareFactor?: number | undefined;
  /** The first day from which new units and changed shares count for the fees. */
  validFrom?: string | undefined;
}
/** The added and changed documents in their new state, and the number of unchanged documents. */
export interface Changes<D> {
  added: D[];
  changed: D[];
  unchanged: number;
}
export interface ListPlan {
  units: Changes<UnitDoc>;
  people: Changes<ContactDoc>;
  /**
   * The `_id`s of the stored contacts to delete. The import changes their e-mail address, which is part of the `_id`,
   * so they are inserted again under a new `_id`.
   */
  replaced: string[];
  stays: StayPlan[];
  areas: { unitId: string; area: number }[];
  shareFactor: number;
  faults: FieldError[];
  /** What the rows leave unclear. The plan assumes that each such row adds its person, and that nobody has sold. */
  questions: FieldError[];
  sellers: { name: string; lastDay: string; losesAccess: boolean }[];
  /** The new owners who are confirmed to share their unit with an earlier owner. */
  jointOwners: ContactDoc[];
  addedPeople: { unitName: string; name: string }[];
  leftOut: LeftOut[];
}

const MAX_UNIT_NAME_LENGTH = 120;

/**
 * Plans the import of the rows. Shares are stored as whole numbers, multiplied by a factor such as 100. If the rows
 * change only some units' shares and the other units use a larger factor, the import is planned again with that factor.
 * @throws InvalidInputError if it is unclear which factor is meant
 */
export function planList(
  rows: readonly ImportRow[],
  building: BuildingState,
  options: PlanOptions,
): ListPlan {
  const fileFactor = options.shareFactor ?? computeShareFactor(rows);
  const units = new UnitPlanner(building, options, fileFactor);
  const plan = planRows(units, rows, building, options);
  const isRejected = plan.faults.length > 0 && !options.partial;
  if (options.shareFactor || isRejected || !units.changesShares) return plan;
  const factor = reconcileShareFactor(units.listUnitsKeepingShare(), fileFactor);
  return factor === fileFactor
    ? plan
    : planRows(new UnitPlanner(building, options, factor), rows, building, options);
}

function planRows(
  units: UnitPlanner,
  rows: readonly ImportRow[],
  building: BuildingState,
  options: PlanOptions,
): ListPlan {
  const people = new PeoplePlanner(building, options);
  const errors: FieldError[] = [];
  for (const row of rows) {
    const { read: parsedUnit, faults: unitErrors } = units.read(row);
    const { person, faults: personErrors } = readPerson(row, options);
    const rowErrors = [...personErrors, ...unitErrors];
    if (
      !person.email &&
      !person.name &&
      Object.keys(person).length > 0 &&
      rowErrors.length === 0
    )
      rowErrors.push({
        path: formatCellPath(row, "name"),
        ...createFinding("NAME_MISSING", "is required without an e-mail address"),
      });
    errors.push(...rowErrors);
    if (rowErrors.length > 0 || !parsedUnit) continue;
    const unit = units.put(parsedUnit);
    if (Object.keys(person).length > 0) people.put(row, unit, person);
  }
  return {
    ...people.finish(),
    units: units.changes(),
    areas: units.areas(),
    shareFactor: units.shareFactor,
    faults: errors,
  };
}

/** Tracks changes to a set of documents in memory, to report which ones were added, changed or left unchanged. */
class ChangeTracker<D extends { _id: string }> {
  readonly #storedDocs: Map<string, D>;
  readonly #touchedDocs = new Map<string, D>();
  constructor(before: readonly D[]) {
    this.#storedDocs = new Map(before.map((doc) => [doc._id, doc]));
  }
  get(id: string): D | undefined {
    return this.#touchedDocs.get(id) ?? this.#storedDocs.get(id);
  }
  isStored(id: string): boolean {
    return this.#storedDocs.has(id);
  }
  set(doc: D): void {
    this.#touchedDocs.set(doc._id, doc);
  }
  forget(id: string): void {
    this.#touchedDocs.delete(id);
    this.#storedDocs.delete(id);
  }
  changes(): Changes<D> {
    const touchedDocs = [...this.#touchedDocs.values()];
    const added = touchedDocs.filter(({ _id }) => !this.#storedDocs.has(_id));
    const changed = touchedDocs.filter(
      (doc) => this.#storedDocs.has(doc._id) && doc !== this.#storedDocs.get(doc._id),
    );
    return {
      added,
      changed,
      unchanged: touchedDocs.length - added.length - changed.length,
    };
  }
}

/** Returns the entries of `values` that differ from the document, or undefined if none differs. */
function diffFields<D extends object>(
  doc: D,
  values: Partial<D>,
): Partial<D> | undefined {
  const differences = Object.entries(values).filter(
    ([name, value]) => doc[name as keyof D] !== value,
  );
  return differences.length > 0
    ? (Object.fromEntries(differences) as Partial<D>)
    : undefined;
}

type UnitValues = Partial<{
  floor: number;
  share: number;
  area: number;
  staircase: string;
}>;
/** A new or existing unit, together with the values that one row gives for it. */
interface ParsedUnit {
  unit: UnitDoc;
  values: UnitValues;
}

/** Returns the parsed value, or an error if an earlier row gave the same unit a different value. */
function checkConsistent<T>(
  parsed: CellResult<T>,
  earlierValue: T | undefined,
): CellResult<T> {
  return "value" in parsed && (earlierValue ?? parsed.value) !== parsed.value
    ? { fault: createFinding("VALUE_CONFLICT", "differs from an earlier row") }
    : parsed;
}

class UnitPlanner {
  readonly shareFactor: number;
  changesShares = false;
  readonly #building: BuildingState;
  readonly #options: PlanOptions;
  readonly #tracker: ChangeTracker<UnitDoc>;
  readonly #byName: UnitsByName;
  /** The values that earlier rows gave for each unit. A later row that contradicts them is invalid. */
  readonly #valuesByUnit = new Map<string, UnitValues>();
  constructor(building: BuildingState, options: PlanOptions, shareFactor: number) {
    this.shareFactor = shareFactor;
    this.#building = building;
    this.#options = options;
    this.#tracker = new ChangeTracker(building.units);
    this.#byName = new UnitsByName(building.units);
  }

  read(row: ImportRow): { read?: ParsedUnit; faults: FieldError[] } {
    const errors: FieldError[] = [];
    const values: UnitValues = {};
    const unit = row.faults?.unit ?? this.#resolveUnit(row);
    if ("message" in unit) errors.push({ path: formatCellPath(row, "unit"), ...unit });
    const earlierValues =
      "message" in unit ? undefined : this.#valuesByUnit.get(unit._id);
    for (const column of ["floor", "share", "area", "staircase"] as const) {
      const cell = this.#readCell(row, column);
      if (!cell) continue;
      const parsed = checkConsistent(cell, earlierValues?.[column]);
      if ("fault" in parsed)
        errors.push({ path: formatCellPath(row, column), ...parsed.fault });
      else if ("value" in parsed) Object.assign(values, { [column]: parsed.value });
    }
    return "message" in unit || errors.length > 0
      ? { faults: errors }
      : { read: { unit, values }, faults: errors };
  }

  put({ unit, values }: ParsedUnit): UnitDoc {
    const isExisting = this.#tracker.isStored(unit._id);
    if (!this.#tracker.get(unit._id)) this.#byName.add(unit);
    this.#valuesByUnit.set(unit._id, { ...this.#valuesByUnit.get(unit._id), ...values });
    const { area: _, share, ...otherValues } = values;
    const { validFrom, now } = this.#options;
    const shares = isExisting
      ? changeShare(unit, share, validFrom, now)
      : share && { share };
    const changedFields = diffFields<UnitDoc>(unit, { ...otherValues, ...shares });
    const next: UnitDoc = {
      ...unit,
      ...changedFields,
      ...(isExisting && { version: unit.version + 1, updatedAt: this.#options.now }),
    };
    if (changedFields?.share) {
      this.changesShares = true;
      if (this.shareFactor > 1) next.shareFactor = this.shareFactor;
      else delete next.shareFactor;
    }
    this.#tracker.set(changedFields ? next : unit);
    return unit;
  }

  changes = (): Changes<UnitDoc> => this.#tracker.changes();

  areas = (): ListPlan["areas"] =>
    [...this.#valuesByUnit].flatMap(([unitId, { area }]) =>
      area ? { unitId, area } : [],
    );

  /** Returns the active units that have a share, and for which the rows give no share. */
  listUnitsKeepingShare = (): UnitDoc[] =>
    this.#building.units.filter(
      ({ _id, share, retiredAt }) =>
        share && !retiredAt && !this.#valuesByUnit.get(_id)?.share,
    );

  /** Parses one of the row's cells about the unit. Returns undefined if the cell is blank. */
  #readCell(
    row: ImportRow,
    column: keyof UnitValues,
  ): CellResult<number | string> | undefined {
    const [text, fault] = [getCellText(row, column), row.faults?.[column]];
    if (fault) return { fault };
    if (text === "") return undefined;
    if (column === "area") return readArea(text);
    if (column === "staircase") return readLine(text, MAX_STAIRCASE_LENGTH);
    return column === "floor" ? readFloor(text) : readShare(text, this.shareFactor);
  }

  /** Returns the existing or new unit that the row names, or an error if the name is invalid, unknown or ambiguous. */
  #resolveUnit(row: ImportRow): UnitDoc | Finding {
    const name = normalizeLine(getCellText(row, "unit"));
    const match = this.#byName.find(name);
    if ("_id" in match) return this.#tracker.get(match._id) ?? match;
    if (!this.#options.addsUnits || !this.#byName.isNameAvailable(name)) return match;
    if (name.length > MAX_UNIT_NAME_LENGTH)
      return createFinding(
        "TEXT_TOO_LONG",
        `has more than ${MAX_UNIT_NAME_LENGTH} characters`,
        {
          max: MAX_UNIT_NAME_LENGTH,
        },
      );
    return findTextProblem(name) ?? this.#buildUnit(name);
  }

  #buildUnit(name: string): UnitDoc {
    const { now, newId, validFrom } = this.#options;
    const baseFields = { _id: newId(), version: 1, createdAt: now, updatedAt: now };
    const { buildingId } = this.#building;
    return {
      ...baseFields,
      buildingId,
      name,
      nameKey: unitKey(name),
      floor: null,
      share: null,
      ...(validFrom && { firstDay: validFrom }),
    };
  }
}

/** Plans what the rows mean for the contacts and the residencies, and asks where that is unclear. */
class PeoplePlanner {
  readonly #options: PlanOptions;
  readonly #notes: Pick<ListPlan, "questions" | "leftOut"> = {
    questions: [],
    leftOut: [],
  };
  readonly #knownPeople: KnownPerson[];
  readonly #contacts: ContactPlanner;
  readonly #stays: StayPlanner;
  readonly #successions: SuccessionChecker;
  readonly #toListedAddress: ReturnType<typeof createAddressMapper>;
  readonly #listedResidencyIds = new Set<string>();
  readonly #newOwners: NewOwner[] = [];
  readonly #addedPeople: ListPlan["addedPeople"] = [];
  constructor(building: BuildingState, options: PlanOptions) {
    this.#options = options;
    this.#toListedAddress = createAddressMapper(building.people, building.joined);
    this.#knownPeople = listKnownPeople(building);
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
  finish(): Omit<ListPlan, "units" | "areas" | "shareFactor" | "faults"> {
    const omittedOwners = this.#knownPeople.filter(
      (known) =>
        known.relation === "owner" &&
        !this.#listedResidencyIds.has(known.residencyId ?? "") &&
        !this.#contacts.isInFile(known),
    );
    const { sales, jointOwners, questions } = planSales(
      this.#newOwners,
      omittedOwners,
      this.#options,
    );
    for (const { seller, lastDay } of sales)
      if (seller.residencyId) this.#stays.setLastDay(seller.residencyId, lastDay);
      else if (seller.contact) this.#contacts.setLastDay(seller.contact, lastDay);
    return {
      people: this.#contacts.changes(),
      replaced: [...this.#contacts.replaced],
      stays: this.#stays.changes(),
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

class ContactPlanner {
  readonly replaced = new Set<string>();
  readonly #building: BuildingState;
  readonly #options: PlanOptions;
  readonly #tracker: ChangeTracker<ContactDoc>;
  readonly #skippedItems: LeftOut[];
  /** The stored contacts, by the `_id` that they would have without an e-mail address. */
  readonly #storedByName: Map<string, ContactDoc>;
  /** The position and the name of the first row for each contact, by the contact's `_id`. */
  readonly #firstRows = new Map<string, { place: string; name: string | null }>();
  constructor(building: BuildingState, options: PlanOptions, skippedItems: LeftOut[]) {
    this.#building = building;
    this.#options = options;
    this.#tracker = new ChangeTracker(building.people);
    this.#storedByName = new Map(
      building.people.map((contact) => [
        contactKey({ ...contact, email: null }),
        contact,
      ]),
    );
    this.#skippedItems = skippedItems;
  }

  /** Returns whether a row has named the person. Call it after the last row. */
  isInFile = ({ contact, ...known }: KnownPerson): boolean =>
    [contact?._id ?? "", contactKey({ ...known, email: null })].some(
      (key) => this.#firstRows.has(key) || this.replaced.has(key),
    );

  setLastDay(contact: ContactDoc, to: string): void {
    this.#tracker.set({ ...contact, to });
  }

  /** Gives a row without an e-mail address that of the contact with its name, because a blank cell keeps the value. */
  addStoredAddress(unitId: string, person: RowPerson): RowPerson {
    const key = contactKey({ unitId, email: null, name: person.name ?? null });
    const stored = this.#storedByName.get(key);
    return person.email ||
      this.#tracker.get(key) ||
      !stored?.email ||
      this.#firstRows.has(stored._id) ||
      !this.#tracker.get(stored._id)
      ? person
      : { ...person, email: stored.email };
  }

  /**
   * Returns the person without the e-mail address if another person in the unit already has that address. Within a
   * unit, an address can belong to only one contact.
   */
  dropSharedAddress(row: ImportRow, unitId: string, person: RowPerson): RowPerson {
    const { email, ...withoutEmail } = person;
    const { name } = person;
    if (!email || !name) return person;
    const key = contactKey({ unitId, email });
    const addressOwner = this.#tracker.get(key)?.name;
    // The row has another contact's e-mail address but a different name. This normally corrects that contact's name. It
    // means a second person only if an earlier row has named the first person, or if the row's name is already a
    // separate contact.
    const hasBothPeople =
      this.#firstRows.get(key)?.name ||
      this.#tracker.get(contactKey({ unitId, email: null, name }));
    if (!addressOwner || !hasBothPeople || nameKey(addressOwner) === nameKey(name))
      return person;
    this.#skippedItems.push(
      toLeftOut(
        formatCellPath(row, "email"),
        createFinding(
          "EMAIL_SHARED",
          "is the address of another person in this unit, so this one is listed without it",
        ),
      ),
    );
    return withoutEmail;
  }

  /**
   * Adds or updates the contact for this row.
   * @returns the contact, and its state before this row unless it is new
   */
  put(
    row: ImportRow,
    unitId: string,
    checked: CheckedRow,
  ): { before: ContactDoc | undefined; contact: ContactDoc } {
    const { person } = checked;
    const { email = null, name = null } = person;
    const _id = contactKey({ unitId, email, name });
    const { place: firstRowPosition = row.place, name: seenName = null } =
      this.#firstRows.get(_id) ?? {};
    if (firstRowPosition !== row.place)
      this.#skippedItems.push(
        toLeftOut(
          row.place,
          createFinding(
            "PERSON_REPEATED",
            `names the same person as ${firstRowPosition}, so both make one entry`,
          ),
        ),
      );
    this.#firstRows.set(_id, { place: firstRowPosition, name: seenName ?? name });
    const before =
      this.#tracker.get(_id) ??
      (name ? this.#tracker.get(contactKey({ unitId, email: null, name })) : undefined);
    const { newId, now } = this.#options;
    const { buildingId } = this.#building;
    let contact: ContactDoc = before
      ? this.#change(row, before, checked)
      : {
          _id,
          id: newId(),
          buildingId,
          unitId,
          email,
          userId: null,
          createdAt: now,
          ...person,
        };
    if (before && contact.email !== before.email) {
      const { invitation: _, ...fields } = contact;
      contact = { ...fields, _id: contactKey(contact) };
      if (this.#tracker.isStored(before._id)) this.replaced.add(before._id);
      this.#tracker.forget(before._id);
    }
    this.#tracker.set(contact);
    return { before, contact };
  }

  #change(
    row: ImportRow,
    oldContact: ContactDoc,
    { person, replacesContact }: CheckedRow,
  ): ContactDoc {
    const { now, newId, today } = this.#options;
    const { to, name, userId, predecessors = [] } = oldContact;
    const fields = this.#dropOutdatedLastDay(row, oldContact, person);
    // The address has served to find the contact. A repeated row must not give it to the new person.
    if (replacesContact) delete fields.email;
    const { from } = fields;
    const isReturn =
      userId === null && to && from && from > to && (to < today || !fields.to);
    if (isReturn) fields.to ??= null;
    const changes = diffFields<ContactDoc>(oldContact, fields);
    if (!changes) return oldContact;
    const isSamePerson = !replacesContact;
    const contact = applyContactChanges(oldContact, changes, {
      now,
      newId,
      isSamePerson,
    });
    // A person who returns keeps their earlier stay, for which they may have been charged.
    return isReturn && isSamePerson && name
      ? {
          ...contact,
          predecessors: [...predecessors, toPredecessor(oldContact, from, now)],
        }
      : contact;
  }

  #dropOutdatedLastDay(
    row: ImportRow,
    contact: ContactDoc,
    person: RowPerson,
  ): RowPerson {
    const { to, ...withoutLastDay } = person;
    if (!to || to === contact.to || !contact.formerLastDays?.includes(to))
      return { ...person };
    const finding = createFinding(
      "LAST_DAY_CHANGED",
      "is not imported, because a manager has changed this last day on the contact",
    );
    this.#skippedItems.push(toLeftOut(formatCellPath(row, "to"), finding));
    return withoutLastDay;
  }

  changes = (): Changes<ContactDoc> => this.#tracker.changes();
}
