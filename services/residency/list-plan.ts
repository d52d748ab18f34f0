/**
 * Plans the changes of an import: new and changed units and people. The dry run returns the same plan that an import
 * carries out. A row is imported completely or not at all, and nothing is ever deleted.
 */
import { type FieldError, lineFault, tidyLine } from "#backbone/basics";
import type { ReadPhone } from "#shared/formats/phone";
import { unitKey } from "#shared/text/name-key";
import { contactKey } from "./contact-key.ts";
import type { ContactDoc } from "./contacts.ts";
import {
  type Column,
  type PlacedRow,
  placeOf,
  type Read,
  type RowPerson,
  readNumber,
  readPerson,
  textOf,
} from "./list-rows.ts";
import type { UnitDoc } from "./model.ts";
import { UnitsByName } from "./units-by-name.ts";

export interface House {
  buildingId: string;
  units: readonly UnitDoc[];
  people: readonly ContactDoc[];
}
export interface Rules {
  now: Date;
  newId: () => string;
  required: readonly Column[];
  phoneOf: ReadPhone;
  /** Create missing units. */
  addsUnits: boolean;
}
/** The documents in their new state. */
export interface Changes<D> {
  added: D[];
  changed: D[];
  unchanged: number;
}
export interface ListPlan {
  units: Changes<UnitDoc>;
  people: Changes<ContactDoc>;
  /** Keys of contacts that get a new key because their address has become known. */
  replaced: string[];
  faults: FieldError[];
}

const FLOORS = { min: -20, max: 300 };
const SHARES = { min: 1, max: 100_000_000 };
const MAX_UNIT_NAME = 120;

export function planList(
  rows: readonly PlacedRow[],
  house: House,
  rules: Rules,
): ListPlan {
  const units = new Units(house, rules);
  const people = new People(house, rules);
  const faults: FieldError[] = [];
  for (const row of rows) {
    const { read, faults: ofUnit } = units.read(row);
    const { person, faults: ofPerson } = readPerson(row, rules.required, rules.phoneOf);
    const wrong = [...ofPerson, ...ofUnit];
    if (
      !person.email &&
      !person.name &&
      Object.keys(person).length > 0 &&
      wrong.length === 0
    )
      wrong.push({
        path: placeOf(row, "name"),
        message: "is required without an e-mail address",
      });
    faults.push(...wrong);
    if (wrong.length > 0 || !read) continue;
    const { _id: unitId } = units.put(read);
    if (Object.keys(person).length > 0) people.put(unitId, person);
  }
  return {
    units: units.changes(),
    people: people.changes(),
    replaced: [...people.replaced],
    faults,
  };
}

/** Documents before and after, by key. */
class Changing<D extends { _id: string }> {
  readonly #before: Map<string, D>;
  readonly #touched = new Map<string, D>();
  constructor(before: readonly D[]) {
    this.#before = new Map(before.map((doc) => [doc._id, doc]));
  }
  get(id: string): D | undefined {
    return this.#touched.get(id) ?? this.#before.get(id);
  }
  wasThere(id: string): boolean {
    return this.#before.has(id);
  }
  set(doc: D): void {
    this.#touched.set(doc._id, doc);
  }
  forget(id: string): void {
    this.#touched.delete(id);
    this.#before.delete(id);
  }
  changes(): Changes<D> {
    const all = [...this.#touched.values()];
    const added = all.filter(({ _id }) => !this.#before.has(_id));
    const changed = all.filter(
      (doc) => this.#before.has(doc._id) && doc !== this.#before.get(doc._id),
    );
    return { added, changed, unchanged: all.length - added.length - changed.length };
  }
}

/** Returns the fields that differ, or undefined. */
function differing<D extends object>(doc: D, said: Partial<D>): Partial<D> | undefined {
  const other = Object.entries(said).filter(
    ([name, value]) => doc[name as keyof D] !== value,
  );
  return other.length > 0 ? (Object.fromEntries(other) as Partial<D>) : undefined;
}

type Said = Partial<Pick<UnitDoc, "floor" | "share">>;
/** A unit as described by its row. */
interface ReadUnit {
  unit: UnitDoc;
  said: Said;
}

/** Rows of the same unit must not contradict each other. */
function consistent(
  number: Read<number | undefined>,
  before: number | null | undefined,
): Read<number | undefined> {
  if ("fault" in number || number.value === undefined) return number;
  return (before ?? number.value) === number.value
    ? number
    : { fault: "differs from an earlier row" };
}

class Units {
  readonly #house: House;
  readonly #rules: Rules;
  readonly #known: Changing<UnitDoc>;
  readonly #byName: UnitsByName;
  /** Values from earlier rows. If rows contradict each other, the later one is invalid. */
  readonly #said = new Map<string, Said>();
  constructor(house: House, rules: Rules) {
    this.#house = house;
    this.#rules = rules;
    this.#known = new Changing(house.units);
    this.#byName = new UnitsByName(house.units);
  }

  read(row: PlacedRow): { read?: ReadUnit; faults: FieldError[] } {
    const faults: FieldError[] = [];
    const said: Said = {};
    const unit = this.#unitOf(row);
    if (typeof unit === "string")
      faults.push({ path: placeOf(row, "unit"), message: unit });
    const before = typeof unit === "string" ? undefined : this.#said.get(unit._id);
    for (const [column, range] of [
      ["floor", FLOORS] as const,
      ["share", SHARES] as const,
    ]) {
      const number = consistent(readNumber(row, column, range), before?.[column]);
      if ("fault" in number)
        faults.push({ path: placeOf(row, column), message: number.fault });
      else if (number.value !== undefined) said[column] = number.value;
    }
    return typeof unit === "string" || faults.length > 0
      ? { faults }
      : { read: { unit, said }, faults };
  }

  put({ unit, said }: ReadUnit): UnitDoc {
    const isThere = this.#known.wasThere(unit._id);
    if (!this.#known.get(unit._id)) this.#byName.add(unit);
    this.#said.set(unit._id, { ...this.#said.get(unit._id), ...said });
    const other = differing<UnitDoc>(unit, said);
    const next = {
      ...unit,
      ...other,
      ...(isThere && { version: unit.version + 1, updatedAt: this.#rules.now }),
    };
    this.#known.set(other ? next : unit);
    return unit;
  }

  changes = (): Changes<UnitDoc> => this.#known.changes();

  /** Returns an existing or new unit, or the error in its name. */
  #unitOf(row: PlacedRow): UnitDoc | string {
    const name = tidyLine(textOf(row, "unit"));
    const found = this.#byName.find(name);
    if (typeof found !== "string") return this.#known.get(found._id) ?? found;
    if (!this.#rules.addsUnits || !this.#byName.isFree(name)) return found;
    if (name.length > MAX_UNIT_NAME) return `has more than ${MAX_UNIT_NAME} characters`;
    return lineFault(name) ?? this.#made(name);
  }

  #made(name: string): UnitDoc {
    const { now, newId } = this.#rules;
    const head = { _id: newId(), version: 1, createdAt: now, updatedAt: now };
    const { buildingId } = this.#house;
    return {
      ...head,
      buildingId,
      name,
      nameKey: unitKey(name),
      floor: null,
      share: null,
    };
  }
}

class People {
  readonly replaced = new Set<string>();
  readonly #house: House;
  readonly #rules: Rules;
  readonly #known: Changing<ContactDoc>;
  constructor(house: House, rules: Rules) {
    this.#house = house;
    this.#rules = rules;
    this.#known = new Changing(house.people);
  }

  put(unitId: string, person: RowPerson): void {
    const { email = null, name = null } = person;
    const _id = contactKey({ unitId, email, name });
    const old = this.#known.get(_id);
    if (old) {
      const other = differing<ContactDoc>(old, person);
      this.#known.set(other ? { ...old, ...other } : old);
      return;
    }
    const { newId, now } = this.#rules;
    const made = {
      id: newId(),
      buildingId: this.#house.buildingId,
      unitId,
      email,
      userId: null,
      createdAt: now,
    };
    this.#known.set({
      ...made,
      ...this.#takeWithoutAddress(unitId, person),
      ...person,
      _id,
    });
  }

  /** Replaces the entry that the person had before their address was known. */
  #takeWithoutAddress(
    unitId: string,
    { email, name }: RowPerson,
  ): ContactDoc | undefined {
    if (!email || !name) return undefined;
    const known = this.#known.get(contactKey({ unitId, email: null, name }));
    if (!known) return undefined;
    if (this.#known.wasThere(known._id)) this.replaced.add(known._id);
    this.#known.forget(known._id);
    return known;
  }

  changes = (): Changes<ContactDoc> => this.#known.changes();
}
