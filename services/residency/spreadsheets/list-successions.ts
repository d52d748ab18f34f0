/**
 * Compares each row of an import with the people who were in its unit before. A stale row must not bring back somebody
 * who has left, and a successor must not get the previous person's e-mail address or phone number.
 */

import { v5 } from "uuid";
import type { FieldError } from "#backbone/basics";
import { createFinding, type Finding, toLeftOut } from "#shared/tables/findings";
import type { LeftOut } from "#shared/tables/schemas";
import { nameKey, personKey } from "#shared/text/name-key";
import { contactKey } from "../contacts/contact-key.ts";
import { mayBeNewPerson } from "../contacts/correct-contact.ts";
import {
  type AnswerOptions,
  type BuildingState,
  hasLeft,
  indexPeople,
  type KnownPerson,
  listPredecessors,
} from "./list-known.ts";
import { formatCellPath, type ImportRow, type RowPerson } from "./list-rows.ts";

interface Notes {
  questions: FieldError[];
  leftOut: LeftOut[];
}

export interface CheckedRow {
  /** The row's person as they are to be imported. */
  person: RowPerson;
  /** The known person whom the row names, or else whose e-mail address it has. */
  match: KnownPerson | undefined;
  /** True if the row overwrites the contact that has its e-mail address with somebody else. */
  replacesContact?: boolean;
}

const INHERITED_DETAIL = createFinding(
  "DETAIL_OF_PREDECESSOR",
  "was the previous person's, so it is not imported. If both share it, enter it on the contact",
);

const buildLeftFinding = (values: { name: string; lastDay: string }): Finding =>
  createFinding(
    "PERSON_LEFT",
    `is left out, because ${values.name} moved out on ${values.lastDay}. For a return, give the row a later first day, or add the person by hand`,
    values,
  );

const hasOtherName = ({ name }: KnownPerson, person: RowPerson): boolean =>
  !!name && !!person.name && personKey(name) !== personKey(person.name);

/**
 * Gives the row its contact's name if it has the same parts in another order, because a contact is found by its name
 * unless both have an e-mail address.
 */
function keepNameOrder(person: RowPerson, match: KnownPerson | undefined): RowPerson {
  const { name, email } = match?.contact ?? {};
  if (!name || !person.name || (email && person.email)) return person;
  const isReordered =
    nameKey(name) !== nameKey(person.name) && personKey(name) === personKey(person.name);
  return isReordered ? { ...person, name } : person;
}

/** Returns whether the row's first day is after the earlier stay. A cancelled stay can begin after its last day. */
const beginsAfter = ({ from }: RowPerson, earlier: KnownPerson): boolean =>
  !!from && from > (earlier.to ?? "") && from > (earlier.from ?? "");

export class SuccessionChecker {
  readonly #options: AnswerOptions;
  readonly #notes: Notes;
  readonly #findPresent: ReturnType<typeof indexPeople>;
  readonly #findFormer: ReturnType<typeof indexPeople>;
  /** Also finds the people who have a last day ahead, or get one from this import. */
  readonly #findLeaver: ReturnType<typeof indexPeople>;

  constructor(
    knownPeople: readonly KnownPerson[],
    building: BuildingState,
    options: AnswerOptions,
    notes: Notes,
  ) {
    this.#options = options;
    this.#notes = notes;
    const isGone = (known: KnownPerson): boolean => hasLeft(known, options.today);
    const gonePeople = [...building.former, ...building.people.flatMap(listPredecessors)];
    this.#findPresent = indexPeople(knownPeople.filter((known) => !isGone(known)));
    this.#findFormer = indexPeople([...gonePeople, ...knownPeople.filter(isGone)]);
    this.#findLeaver = indexPeople([
      ...gonePeople,
      ...knownPeople.filter(({ id, to }) => to || options.answers.get(id) === "sold"),
    ]);
  }

  /** Returns undefined if the row is left out. */
  check(row: ImportRow, unitId: string, rowPerson: RowPerson): CheckedRow | undefined {
    const { current, former } = this.#match(unitId, rowPerson);
    const match = current ?? former;
    const person = keepNameOrder(rowPerson, match);
    const reason = !match && this.#checkNewcomer(row, unitId, person);
    if (reason) return this.#leaveOut(row, reason);
    if (!former || beginsAfter(person, former))
      return this.#checkSuccessor(row, unitId, { person, match });
    if (this.#keepsMoveOut(person, former)) return { person, match };
    const name = former.name ?? person.name ?? person.email ?? "";
    const values = { name, lastDay: former.to ?? "" };
    const isNowOwner = person.relation === "owner" && former.relation !== "owner";
    if (!current && isNowOwner && this.#mayHaveBought(row, former.id, values))
      return { person: { to: null, ...person }, match };
    return this.#leaveOut(row, buildLeftFinding(values));
  }

  /**
   * Returns whether a row about somebody with a last day can't bring them back. It may correct the contact of somebody
   * who has left, or enter again a deleted contact whose last day is still ahead.
   */
  #keepsMoveOut(person: RowPerson, former: KnownPerson): boolean {
    const { today } = this.#options;
    if (!person.to || !former.to) return false;
    if (former.isDeleted) return former.to >= today && person.to <= former.to;
    const findsContact =
      !hasOtherName(former, person) || (!!person.email && person.email === former.email);
    return !!former.contact && findsContact && person.to < today;
  }

  /** Returns why a row that has nobody's name or address is left out, and asks if it may be a stay that was erased. */
  #checkNewcomer(row: ImportRow, unitId: string, person: RowPerson): Finding | undefined {
    const name = person.name ?? person.email ?? "";
    const renamed = this.#findPresent(unitId, "formerName", person);
    if (renamed && !mayBeNewPerson(renamed, person))
      return createFinding(
        "NAME_CORRECTED",
        `is left out, because ${name} is now listed as ${renamed.name}. Correct the name in the file, or add the person by hand`,
        { formerName: name, name: renamed.name ?? "" },
      );
    const erased = this.#findFormer(unitId, "erased", person);
    if (!erased || beginsAfter(person, erased) || this.#keepsMoveOut(person, erased))
      return undefined;
    // Several rows may be the same stay, so the id stands for the row's person. It is not stored.
    const personId = v5(contactKey({ email: null, ...person, unitId }), v5.URL);
    const values = { name, lastDay: erased.to ?? "" };
    const answer = this.#options.answers.get(personId);
    if (answer === "left") return buildLeftFinding(values);
    const message = `may be the person who moved out on ${erased.to}, and whose details were erased. Answer ${personId}:left or ${personId}:new`;
    if (answer !== "new")
      this.#ask(
        row,
        createFinding("PERSON_MAY_HAVE_LEFT", message, { ...values, personId }),
      );
    return undefined;
  }

  /** Finds the row's person among the unit's people. Somebody who has returned is both current and former. */
  #match(
    unitId: string,
    person: RowPerson,
  ): Partial<Record<"current" | "former", KnownPerson | undefined>> {
    const namesake = this.#findPresent(unitId, "name", person);
    const addressee = this.#findPresent(unitId, "email", person);
    const former = this.#findFormer(unitId, "name", person);
    // Residents choose their display names themselves, so only the name of a contact counts.
    const current = namesake?.contact ? namesake : addressee;
    if (!current)
      return {
        former:
          former ??
          this.#findFormer(unitId, "email", person) ??
          this.#findFormer(unitId, "formerName", person),
      };
    if (former && current.contact && hasOtherName(current, person)) return { former };
    return former && person.from && beginsAfter(current, former)
      ? { current, former }
      : { current };
  }

  #mayHaveBought(
    row: ImportRow,
    personId: string,
    values: { name: string; lastDay: string },
  ): boolean {
    const answer = this.#options.answers.get(personId);
    const message = `lists ${values.name} as an owner, who moved out on ${values.lastDay}. Answer ${personId}:bought or ${personId}:left`;
    if (answer !== "bought" && answer !== "left")
      this.#ask(row, createFinding("TENANT_NOW_OWNER", message, { ...values, personId }));
    return answer !== "left";
  }

  /**
   * Drops the e-mail address and the phone number that belonged to the previous person. If the row may just as well
   * correct that person's name, it asks which is meant.
   */
  #checkSuccessor(row: ImportRow, unitId: string, checked: CheckedRow): CheckedRow {
    const { isSamePerson } = this.#options;
    const { match } = checked;
    const person = { ...checked.person };
    const addressee = this.#findPresent(unitId, "email", person);
    const replaced = [addressee?.to === null ? addressee : match].find(
      (known) => known && mayBeNewPerson(known, person),
    );
    if (replaced && isSamePerson) return checked;
    if (replaced && isSamePerson === undefined)
      this.#ask(
        row,
        createFinding(
          "PERSON_REPLACED",
          `replaces ${replaced.name}. Send isSamePerson: true for a correction, or false for a sale or a move`,
          { formerName: replaced.name ?? "", name: person.name ?? "" },
        ),
      );
    // A seller who has joined keeps their contact. Any other seller's contact is found by the address, and loses it
    // when it is overwritten.
    const replacesContact = !!replaced?.contact && !replaced.residencyId;
    for (const field of this.#listInherited(unitId, checked, replaced)) {
      this.#notes.leftOut.push(toLeftOut(formatCellPath(row, field), INHERITED_DETAIL));
      if (field === "phone" || !replacesContact) delete person[field];
    }
    return { person, match, replacesContact };
  }

  #listInherited(
    unitId: string,
    { person, match }: CheckedRow,
    replaced: KnownPerson | undefined,
  ): ("email" | "phone")[] {
    return (["email", "phone"] as const).filter((field) => {
      if (!person[field]) return false;
      if (person[field] === replaced?.[field]) return true;
      const leaver = this.#findLeaver(unitId, field, person);
      if (!leaver || !hasOtherName(leaver, person) || person[field] === match?.[field])
        return false;
      // People who moved in together may share a phone number.
      return (
        field === "email" || (person.from ?? match?.from ?? "") > (leaver.from ?? "")
      );
    });
  }

  #leaveOut(row: ImportRow, reason: Finding): undefined {
    this.#notes.leftOut.push(toLeftOut(row.place, reason));
  }

  #ask(row: ImportRow, question: Finding): void {
    this.#notes.questions.push({ path: formatCellPath(row, "name"), ...question });
  }
}
