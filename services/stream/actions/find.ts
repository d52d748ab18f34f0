import { buildingsOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { createTolerantReader, type TolerantReader } from "#shared/domain/reader";
import { nameKey } from "#shared/text/name-key";
import { parsePhoneDigits } from "#shared/text/spellings";
import { findExact } from "../exact-hits.ts";

const limit = 5;
const TEXTS = 10;
/** No name or number is longer. */
const MAX_NAME = 80;
const NOTHING = { items: [], isMore: false };

const toGroup = <T>(page: { items: T[]; nextCursor: string | null } | null) =>
  page ? { items: page.items, isMore: page.nextCursor !== null } : NOTHING;

/** Newer invoices whose numbers begin alike must not hide the one with exactly this number. */
async function findInvoices({ one }: TolerantReader, q: string) {
  const exact = await one("billing.listInvoices", { number: q, limit });
  return toGroup(
    exact?.items.length ? exact : await one("billing.listInvoices", { q, limit }),
  );
}

/** The same holds for tickets, each of whose buildings counts from 1. */
async function findTickets({ one }: TolerantReader, text: string) {
  const number = /^[1-9]\d{0,8}$/.test(text) ? Number(text) : undefined;
  const [alike, numbered] = await Promise.all([
    one("tickets.list", { text, limit }).then(toGroup),
    number ? one("tickets.findByNumber", { number, limit }).then(toGroup) : NOTHING,
  ]);
  const others = alike.items.filter(
    ({ id }) => !numbered.items.some((ticket) => ticket.id === id),
  );
  return {
    items: [...numbered.items, ...others],
    isMore: alike.isMore,
    exact: numbered.items,
  };
}

/** Each part is asked in the caller's name, so it holds only what its own route would show. */
export const findAnything = implement(
  "stream.findAnything",
  async ({ params: { q }, actor, call }) => {
    const reader = createTolerantReader(call);
    const { one } = reader;
    const managed = buildingsOf(actor, "manage");
    const isName = q.length <= MAX_NAME;
    const asksManager = isName && (managed === "all" || managed.length > 0);
    // "No. 12" and "#12" mean the ticket 12.
    const text = q.replace(/^(?:#|№|N[or]\.?) ?(?=\d+$)/i, "");
    const [households, payers, invoices, tickets, texts] = await Promise.all([
      asksManager ? one("residency.findHouseholds", { q }) : null,
      asksManager ? one("billing.findPayers", { q }) : null,
      asksManager && /\d/.test(q) ? findInvoices(reader, q) : NOTHING,
      isName ? findTickets(reader, text) : { ...NOTHING, exact: [] },
      one("search.query", { q, limit: TEXTS }),
    ]);
    const flats = households?.items ?? [];
    const namedFlats = parsePhoneDigits(q)
      ? flats
      : findExact(q, flats, ({ unitName, people }) => [
          unitName,
          ...people.map(({ name, email }) => (q.includes("@") ? email : name)),
        ]);
    const named = [
      ...findExact(q, payers?.items ?? [], ({ name }) => [name]),
      ...invoices.items.filter(({ number }) => nameKey(number ?? "") === nameKey(q)),
      ...tickets.exact,
    ];
    return {
      exact: [...namedFlats.map(({ unitId }) => unitId), ...named.map(({ id }) => id)],
      households: households ?? NOTHING,
      payers: payers ?? NOTHING,
      invoices,
      tickets: { items: tickets.items, isMore: tickets.isMore },
      texts: toGroup(texts),
      incomplete: reader.hasMissed(),
    };
  },
);
