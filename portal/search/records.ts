/** What staff find by name or number, beside the texts of the search index. */
import { useApi } from "../api/hooks.ts";
import { money, withPeriod } from "../language/format.ts";
import { withQuery } from "../shell/address.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { statuses, terms } from "../tickets/terms.tsx";
import { t } from "./words.ts";

const limit = 5;
/** No name or number is longer. */
const MAX_LENGTH = 80;

export interface RecordGroup {
  title: string;
  isLoading: boolean;
  error: Error | null;
  rows: { id: string; href: string; title: string; detail: string }[];
  /** The address of the whole list, if there are more. */
  more: string | undefined;
}

export function useRecords(q: string): RecordGroup[] {
  const { id: buildingId } = useBuilding();
  const { isStaff, isManager } = usePerson();
  const isShort = q !== "" && q.length <= MAX_LENGTH;
  const forManager = { enabled: isShort && isManager };
  const flats = useApi(
    "/buildings/{id}/people",
    { path: { id: buildingId }, query: { q, limit } },
    forManager,
  );
  const similar = useApi("/invoices", { query: { buildingId, q, limit } }, forManager);
  // Newer invoices whose numbers begin alike must not hide the one with exactly this number.
  const exact = useApi(
    "/invoices",
    { query: { buildingId, number: q } },
    { enabled: Boolean(similar.data?.nextCursor) },
  );
  const invoices = exact.data?.items.length ? exact : similar;
  // "No. 12" and "#12" mean the ticket 12.
  const text = q.replace(/^(?:#|№|N[or]\.?) ?(?=\d+$)/i, "");
  const tickets = useApi(
    "/tickets",
    { query: { buildingId, text, limit } },
    { enabled: isShort && isStaff },
  );
  return [
    toGroup(
      t.flats,
      flats,
      withQuery("/app/people", { q }),
      ({ unitId, unitName, people }) => ({
        id: unitId,
        href: `/app/people/${buildingId}/${unitId}`,
        title: unitName,
        detail: people.map(({ name, email }) => name ?? email).join(", "),
      }),
    ),
    toGroup(
      t.tickets,
      tickets,
      withQuery("/app/desk", { text, status: "all" }),
      ({ id, title, number, unitName, status }) => ({
        id,
        href: `/app/tickets/${id}`,
        title,
        detail: [terms.numbered({ number }), unitName, statuses[status]].join(" · "),
      }),
    ),
    toGroup(
      t.invoices,
      invoices,
      withQuery("/app/money/invoices", { find: q }),
      ({ id, number, buyer, period, total, currency }) => ({
        id,
        href: `/app/invoices/${id}`,
        title: number ?? t.draft,
        detail: `${withPeriod(buyer.name, period)} · ${money(total, currency)}`,
      }),
    ),
  ].filter(({ rows, error, isLoading }) => rows.length > 0 || error || isLoading);
}

function toGroup<T>(
  title: string,
  {
    data,
    error,
    isLoading,
  }: Pick<RecordGroup, "error" | "isLoading"> & {
    data: { items: T[]; nextCursor: string | null } | undefined;
  },
  all: string,
  toRow: (item: T) => RecordGroup["rows"][number],
): RecordGroup {
  return {
    title,
    error,
    isLoading,
    rows: data?.items.map(toRow) ?? [],
    more: data?.nextCursor ? all : undefined,
  };
}
