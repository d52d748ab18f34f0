/**
 * Computes the new and changed units and contacts for an import. A dry run reports the same plan that a real import
 * carries out. A row with an error is skipped as a whole, and an import never removes a unit or a person.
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
import {
  applyContactChanges,
  buildSaleWarning,
  chooseContactDetails,
  mayBeNewPerson,
} from "../contacts/correct-contact.ts";
import type { UnitDoc } from "../model.ts";
import { MAX_STAIRCASE_LENGTH } from "../schemas.ts";
import { changeShare } from "../units/history.ts";
import { UnitsByName } from "../units/units-by-name.ts";
import {
  type Column,
  formatCellPath,
  getCellText,
  type ImportRow,
  type RowPerson,
  readLine,
  readPerson,
} from "./list-rows.ts";
import {
  groupOwners,
  isNewOwner,
  type OwnerRow,
  warnAboutOmittedOwner,
  warnAboutSellerDetails,
} from "./list-sales.ts";
import {
  computeShareFactor,
  readArea,
  readShare,
  reconcileShareFactor,
} from "./list-shares.ts";
import { type JoinedResident, type StayPlan, StayPlanner } from "./list-stays.ts";
import { createAddressMapper } from "./listed-address.ts";

export interface BuildingState {
  buildingId: string;
  units: readonly UnitDoc[];
  people: readonly ContactDoc[];
  joined: readonly JoinedResident[];
}
export interface PlanOptions {
  now: Date;
  /** Today's date in the building's time zone. */
  today: string;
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
  isSamePerson?: boolean | undefined;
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
   * The `_id`s of the stored contacts to delete. The import gives each of them an e-mail address, which is part of the
   * `_id`, so they are inserted again under a new `_id`.
   */
  replaced: string[];
  stays: StayPlan[];
  areas: { unitId: string; area: number }[];
  shareFactor: number;
  faults: FieldError[];
  warnings: FieldError[];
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
  const skippedItems: LeftOut[] = [];
  const people = new ContactPlanner(building, options, skippedItems);
  const stays = new StayPlanner(building.joined, options.today, skippedItems);
  const toListedAddress = createAddressMapper(building.people, building.joined);
  const errors: FieldError[] = [];
  const listedResidents = new Set<JoinedResident | undefined>();
  const newOwners: OwnerRow[] = [];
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
    const { _id: unitId } = units.put(parsedUnit);
    if (Object.keys(person).length === 0) continue;
    const rowPerson = people.dropSharedAddress(
      row,
      unitId,
      toListedAddress(unitId, person),
    );
    const isListed = people.has(unitId, rowPerson);
    const previousContact = people.put(row, unitId, rowPerson);
    const resident = stays.put(row, unitId, rowPerson, previousContact);
    listedResidents.add(resident);
    const isNew =
      (!isListed && !resident) ||
      isNewOwner(previousContact, rowPerson, options.isSamePerson);
    if (rowPerson.relation === "owner" && isNew)
      newOwners.push({ row, unitId, rowPerson });
  }
  people.checkOwners(
    newOwners,
    building.joined.filter((resident) => !listedResidents.has(resident)),
  );
  return {
    units: units.changes(),
    people: people.changes(),
    replaced: [...people.replaced],
    stays: stays.changes(),
    areas: units.areas(),
    shareFactor: units.shareFactor,
    faults: errors,
    warnings: people.warnings,
    leftOut: skippedItems,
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

class ContactPlanner {
  readonly replaced = new Set<string>();
  readonly warnings: FieldError[] = [];
  readonly #building: BuildingState;
  readonly #options: PlanOptions;
  readonly #tracker: ChangeTracker<ContactDoc>;
  readonly #skippedItems: LeftOut[];
  /** The position and the name of the first row for each contact, by the contact's `_id`. */
  readonly #firstRows = new Map<string, { place: string; name: string | null }>();
  constructor(building: BuildingState, options: PlanOptions, skippedItems: LeftOut[]) {
    this.#building = building;
    this.#options = options;
    this.#tracker = new ChangeTracker(building.people);
    this.#skippedItems = skippedItems;
  }

  has = (unitId: string, { email = null, name = null }: RowPerson): boolean =>
    [email, null].some((address) =>
      this.#tracker.get(contactKey({ unitId, email: address, name })),
    );

  /**
   * Adds a warning for each new owner whose unit has another owner who is missing from the imported list. The unit may
   * have been sold without a last day for the seller. Call it after the last row.
   * @param residents the residents who appear in no row
   */
  checkOwners(owners: readonly OwnerRow[], residents: readonly JoinedResident[]): void {
    const entries = this.#building.people.filter(
      ({ _id }) => !this.#firstRows.has(_id) && !this.replaced.has(_id),
    );
    const omittedOwners = groupOwners(entries, residents);
    for (const { row, unitId, rowPerson } of owners)
      this.warnings.push(
        ...warnAboutOmittedOwner(
          row,
          rowPerson,
          omittedOwners.get(unitId) ?? [],
          this.#options.today,
        ),
      );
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
   * @returns the contact as it was before this row, or undefined if it is new
   */
  put(row: ImportRow, unitId: string, person: RowPerson): ContactDoc | undefined {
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
    const oldContact = this.#tracker.get(_id);
    if (oldContact) {
      this.#change(row, oldContact, person);
      return oldContact;
    }
    const { newId, now } = this.#options;
    const baseContact = {
      id: newId(),
      buildingId: this.#building.buildingId,
      unitId,
      email,
      userId: null,
      createdAt: now,
    };
    this.#tracker.set({
      ...baseContact,
      ...this.#takeNameOnlyContact(unitId, person),
      ...person,
      _id,
    });
    return undefined;
  }

  #change(row: ImportRow, oldContact: ContactDoc, person: RowPerson): void {
    const { isSamePerson } = this.#options;
    // A blank cell normally keeps the stored phone number. If the row replaces a unit's seller with the buyer, the
    // number is cleared instead, because it is the seller's.
    const details = chooseContactDetails(oldContact, person, isSamePerson);
    const changes = diffFields<ContactDoc>(oldContact, {
      ...(details && { phone: details.phone }),
      ...person,
    });
    if (isSamePerson === undefined && mayBeNewPerson(oldContact, person))
      this.warnings.push({
        path: formatCellPath(row, "name"),
        ...buildSaleWarning(oldContact.name ?? "", person.name ?? ""),
      });
    if (isSamePerson === false && mayBeNewPerson(oldContact, person))
      this.warnings.push(...warnAboutSellerDetails(row, person, oldContact));
    this.#tracker.set(
      changes ? applyContactChanges(oldContact, changes, this.#options) : oldContact,
    );
  }

  /**
   * Removes and returns the contact that has the person's name but no e-mail address, so that the contact with the
   * address can replace it.
   */
  #takeNameOnlyContact(
    unitId: string,
    { email, name }: RowPerson,
  ): ContactDoc | undefined {
    if (!email || !name) return undefined;
    const nameOnlyContact = this.#tracker.get(contactKey({ unitId, email: null, name }));
    if (!nameOnlyContact) return undefined;
    if (this.#tracker.isStored(nameOnlyContact._id))
      this.replaced.add(nameOnlyContact._id);
    this.#tracker.forget(nameOnlyContact._id);
    return nameOnlyContact;
  }

  changes = (): Changes<ContactDoc> => this.#tracker.changes();
}
