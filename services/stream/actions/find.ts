import { buildingsOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { type Reader, readerOf } from "#shared/domain/reader";

const limit = 5;
const TEXTS = 10;
/** No name or number is longer. */
const MAX_NAME = 80;
const NOTHING = { items: [], isMore: false };

const toGroup = <T>(page: { items: T[]; nextCursor: string | null } | null) =>
  page ? { items: page.items, isMore: page.nextCursor !== null } : NOTHING;

/** Newer invoices whose numbers begin alike must not hide the one with exactly this number. */
async function findInvoices({ one }: Reader, q: string) {
  const exact = await one("billing.listInvoices", { number: q, limit });
  return toGroup(
    exact?.items.length ? exact : await one("billing.listInvoices", { q, limit }),
  );
}

/** Each part is asked in the caller's name, so it holds only what its own route would show. */
export const findAnything = implement(
  "stream.findAnything",
  async ({ params: { q }, actor, call }) => {
    const reader = readerOf(call);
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
      isName ? one("tickets.list", { text, limit }) : null,
      one("search.query", { q, limit: TEXTS }),
    ]);
    return {
      households: households ?? NOTHING,
      payers: payers ?? NOTHING,
      invoices,
      tickets: toGroup(tickets),
      texts: toGroup(texts),
      incomplete: reader.hasMissed(),
    };
  },
);
