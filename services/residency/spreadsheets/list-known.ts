/** Looks up the people whom a building has or has had, to compare the rows of an import with them. */

import { addDays } from "#shared/days";
import { nameKey, personKey } from "#shared/text/name-key";
import type { ContactDoc } from "../contacts/contacts.ts";
import type { Relation, UnitDoc } from "../model.ts";
import type { Stay } from "../residencies/stay.ts";
import { mergePeople, type Occupant } from "./export-rows.ts";
import type { RowPerson } from "./list-rows.ts";
import type { JoinedResident } from "./list-stays.ts";

export interface KnownPerson extends Stay {
  /** The id by which an answer names the person: that of their residency, or else of their contact. */
  id: string;
  unitId: string;
  name: string | null;
  email: string | null;
  phone: string | null;
  relation: Relation;
  formerNames: string[];
  /** True if the person's details were erased, so that a row may be theirs although no name or address matches. */
  isErased: boolean;
  /** True if the person's contact has been deleted. */
  isDeleted?: boolean;
  contact?: ContactDoc;
  /** The id of the person's residency, unless it has ended. */
  residencyId?: string;
}

export interface BuildingState {
  buildingId: string;
  units: readonly UnitDoc[];
  people: readonly ContactDoc[];
  joined: readonly JoinedResident[];
  /** The people who have left, and have no contact any more. */
  former: readonly KnownPerson[];
}

/** What the questions about people depend on. */
export interface AnswerOptions {
  /** Today's date in the building's time zone. */
  today: string;
  isSamePerson?: boolean | undefined;
  /** The answers to the import's questions, by the id of the person whom each is about. */
  answers: ReadonlyMap<string, string>;
}

export const toKnownPerson = (
  id: string,
  fields: Occupant["row"] & Pick<ContactDoc, "unitId" | "formerNames" | "formerLogin">,
): KnownPerson => ({
  id,
  unitId: fields.unitId,
  name: fields.name ?? null,
  email: fields.email ?? null,
  phone: fields.phone ?? null,
  relation: fields.relation ?? "tenant",
  formerNames: fields.formerNames ?? [],
  isErased: !!fields.formerLogin || !(fields.name || fields.email),
  from: fields.from ?? null,
  to: fields.to ?? null,
});

/** Returns everybody who has a contact, a residency that has not ended, or both. */
export function listKnownPeople({ units, people, joined }: BuildingState): KnownPerson[] {
  const contactsByUnit = Map.groupBy(people, ({ unitId }) => unitId);
  const residentsByUnit = Map.groupBy(joined, ({ unitId }) => unitId);
  const accounts = new Map(
    joined.flatMap(({ userId, account }) => (account ? [[userId, account]] : [])),
  );
  return units.flatMap(({ _id: unitId }) =>
    mergePeople(
      contactsByUnit.get(unitId) ?? [],
      residentsByUnit.get(unitId) ?? [],
      accounts,
    ).map(({ entry, residency, row }) => ({
      ...toKnownPerson(residency?._id ?? entry?.id ?? "", {
        ...entry,
        unitId,
        ...row,
        email: entry?.email ?? row.email,
      }),
      ...(entry && { contact: entry }),
      ...(residency && { residencyId: residency._id }),
    })),
  );
}

/** Returns the people whom a contact has stood for before its current person. */
export const listPredecessors = ({
  id = "",
  unitId,
  predecessors = [],
}: ContactDoc): KnownPerson[] =>
  predecessors.map(({ recordId = id, contactDetails, replacedFrom, to, ...fields }) =>
    toKnownPerson(recordId, {
      unitId,
      ...fields,
      ...contactDetails,
      to: to && to < replacedFrom ? to : addDays(replacedFrom, -1),
    }),
  );

type Field = "name" | "formerName" | "email" | "phone" | "erased";

/** Returns the keys by which a person is found. A name as it is written comes before its parts in any order. */
function buildKeys(unitId: string, field: Field, person: RowPerson): string[] {
  const { name, relation } = person;
  const prefix = `${field}/${unitId}`;
  if (field === "erased") return [`${prefix}/${relation ?? "tenant"}`];
  if (field === "name" || field === "formerName")
    return name ? [`${prefix}/${nameKey(name)}`, `${prefix} ${personKey(name)}`] : [];
  return person[field] ? [`${prefix}/${person[field]}`] : [];
}

/**
 * Returns a function that finds the person in a unit who has a row's name, e-mail address or phone number, or who had
 * that name before a correction. `erased` finds a person with the row's relation whose details were erased. Of several
 * people, it finds the one who leaves last.
 */
export function indexPeople(people: readonly KnownPerson[]) {
  const byKey = new Map<string, KnownPerson>();
  for (const person of people.toSorted((a, b) =>
    (a.to ?? "9").localeCompare(b.to ?? "9"),
  )) {
    const { unitId, formerNames, isErased } = person;
    const keys = [
      ...(["name", "email", "phone"] as const).flatMap((field) =>
        buildKeys(unitId, field, person),
      ),
      ...formerNames.flatMap((name) => buildKeys(unitId, "formerName", { name })),
      ...(isErased ? buildKeys(unitId, "erased", person) : []),
    ];
    for (const key of keys) byKey.set(key, person);
  }
  return (unitId: string, field: Field, person: RowPerson): KnownPerson | undefined =>
    buildKeys(unitId, field, person)
      .map((key) => byKey.get(key))
      .find(Boolean);
}

/** Returns whether the person is known only by a contact, whose last day has passed. */
export const hasLeft = ({ to, residencyId }: KnownPerson, today: string): boolean =>
  !residencyId && to !== null && to < today;
