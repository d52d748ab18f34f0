/** Computes the contacts that the rows of an import add or change. */
import { createFinding, toLeftOut } from "#shared/tables/findings";
import type { LeftOut } from "#shared/tables/schemas";
import { nameKey } from "#shared/text/name-key";
import { contactKey } from "../contacts/contact-key.ts";
import type { ContactDoc } from "../contacts/contacts.ts";
import { applyContactChanges, toPredecessor } from "../contacts/correct-contact.ts";
import { trackFirstDay } from "../contacts/first-day.ts";
import { type Changes, ChangeTracker, diffFields } from "./change-tracker.ts";
import type { AnswerOptions, BuildingState, KnownPerson } from "./list-known.ts";
import { formatCellPath, type ImportRow, type RowPerson } from "./list-rows.ts";
import type { CheckedRow } from "./list-successions.ts";

export interface ContactOptions extends AnswerOptions {
  now: Date;
  newId: () => string;
}

export class ContactPlanner {
  readonly replaced = new Set<string>();
  readonly #building: BuildingState;
  readonly #options: ContactOptions;
  readonly #tracker: ChangeTracker<ContactDoc>;
  readonly #skippedItems: LeftOut[];
  /** The stored contacts, by the `_id` that they would have without an e-mail address. */
  readonly #storedByName: Map<string, ContactDoc>;
  /** The position and the name of the first row for each contact, by the contact's `_id`. */
  readonly #firstRows = new Map<string, { place: string; name: string | null }>();
  constructor(building: BuildingState, options: ContactOptions, skippedItems: LeftOut[]) {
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

  /**
   * Marks the new contacts that have the first day of somebody whom the file omits or who has left, because their row
   * may have been typed over that person's.
   */
  markInheritedFirstDays(predecessors: readonly KnownPerson[]): void {
    const toKey = ({ unitId, relation, from }: KnownPerson | ContactDoc): string =>
      `${unitId}/${relation ?? "tenant"}/${from}`;
    const keys = new Set(predecessors.map(toKey));
    for (const contact of this.changes().added)
      if (contact.from && contact.isFirstDayOwn === undefined && keys.has(toKey(contact)))
        this.#tracker.set({ ...contact, isFirstDayOwn: false });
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
    const contact = trackFirstDay(
      oldContact,
      applyContactChanges(oldContact, changes, { now, newId, isSamePerson }),
    );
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
