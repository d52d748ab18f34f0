import { buildingsOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { createTolerantReader, type TolerantReader } from "#shared/domain/reader";
import { nameKey } from "#shared/text/name-key";
import { parsePhoneDigits } from "#shared/text/spellings";
import { findExactHits } from "../exact-hits.ts";

const MAX_GROUP_HITS = 5;
const MAX_TEXT_HITS = 10;
/** A longer query can't be a name or a number, so only the full-text search runs for it. */
const MAX_NAME_LENGTH = 80;
const EMPTY_GROUP = { items: [], isMore: false };

const toGroup = <T>(page: { items: T[]; nextCursor: string | null } | null) =>
  page ? { items: page.items, isMore: page.nextCursor !== null } : EMPTY_GROUP;

/**
 * Finds the invoices with exactly the number `q`, or else the invoices that match `q` in part. The exact search comes
 * first, so that newer invoices with a similar number can't push the exact hit off the page.
 */
async function findInvoices({ get: tryCall }: TolerantReader, q: string) {
  const exactPage = await tryCall("billing.listInvoices", {
    number: q,
    limit: MAX_GROUP_HITS,
  });
  return toGroup(
    exactPage?.items.length
      ? exactPage
      : await tryCall("billing.listInvoices", { q, limit: MAX_GROUP_HITS }),
  );
}

/**
 * Finds tickets by their text. If the query is a number, the tickets with exactly that number come first. There can be
 * several, because each building numbers its tickets from 1.
 */
async function findTickets({ get: tryCall }: TolerantReader, text: string) {
  const number = /^[1-9]\d{0,8}$/.test(text) ? Number(text) : undefined;
  const [textHits, numberHits] = await Promise.all([
    tryCall("tickets.list", { text, limit: MAX_GROUP_HITS }).then(toGroup),
    number
      ? tryCall("tickets.findByNumber", { number, limit: MAX_GROUP_HITS }).then(toGroup)
      : EMPTY_GROUP,
  ]);
  const otherHits = textHits.items.filter(
    ({ id }) => !numberHits.items.some((ticket) => ticket.id === id),
  );
  return {
    items: [...numberHits.items, ...otherHits],
    isMore: textHits.isMore,
    exact: numberHits.items,
  };
}

/**
 * Searches households, payers, invoices, tickets and texts at once. Each service is called as the requesting user, so
 * the result contains only what that user may see.
 */
export const findAnything = implement(
  "stream.findAnything",
  async ({ params: { q }, actor, call }) => {
    const reader = createTolerantReader(call);
    const { get: tryCall } = reader;
    const managedBuildings = buildingsOf(actor, "manage");
    const mayBeName = q.length <= MAX_NAME_LENGTH;
    const searchesManagerData =
      mayBeName && (managedBuildings === "all" || managedBuildings.length > 0);
    // Remove a prefix before a number, so that "No. 12" and "#12" find ticket 12.
    const text = q.replace(/^(?:#|№|N[or]\.?) ?(?=\d+$)/i, "");
    const [households, payers, invoices, tickets, textPage] = await Promise.all([
      searchesManagerData ? tryCall("residency.findHouseholds", { q }) : null,
      searchesManagerData ? tryCall("billing.findPayers", { q }) : null,
      searchesManagerData && /\d/.test(q) ? findInvoices(reader, q) : EMPTY_GROUP,
      mayBeName ? findTickets(reader, text) : { ...EMPTY_GROUP, exact: [] },
      tryCall("search.query", { q, limit: MAX_TEXT_HITS }),
    ]);
    const flats = households?.items ?? [];
    const exactFlats = parsePhoneDigits(q)
      ? flats
      : findExactHits(q, flats, ({ unitName, people }) => [
          unitName,
          ...people.map(({ name, email }) => (q.includes("@") ? email : name)),
        ]);
    const otherExactHits = [
      ...findExactHits(q, payers?.items ?? [], ({ name }) => [name]),
      ...invoices.items.filter(({ number }) => nameKey(number ?? "") === nameKey(q)),
      ...tickets.exact,
    ];
    return {
      exact: [
        ...exactFlats.map(({ unitId }) => unitId),
        ...otherExactHits.map(({ id }) => id),
      ],
      households: households ?? EMPTY_GROUP,
      payers: payers ?? EMPTY_GROUP,
      invoices,
      tickets: { items: tickets.items, isMore: tickets.isMore },
      texts: toGroup(textPage),
      incomplete: reader.isIncomplete(),
    };
  },
);
