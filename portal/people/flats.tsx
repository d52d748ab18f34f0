/** The table of flats. At first it loads only one page. It loads all flats when the user sorts, filters or exports. */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import type { Household } from "../api/api.ts";
import { type Column, DataTable } from "../data-table/data-table.tsx";
import { saveCsv } from "../data-table/save-csv.ts";
import { withQuery } from "../shell/address.ts";
import { useBuilding } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { ActionSelect } from "../ui/choice.tsx";
import { EmptyState, WhenLoaded } from "../ui/loaded.tsx";
import { PrintCodes, PrintPersonalCodes } from "./codes.tsx";
import { AddFlat, EnterAreas, fromHundredths } from "./flat-forms.tsx";
import { type Households, loadHouseholds, useFlatRows } from "./households.ts";
import { InviteAll } from "./joining.tsx";
import { LostPayers } from "./lost-payers.tsx";
import {
  flatHref,
  getOccupantName,
  type Occupant,
  PeoplePage,
  StatusBadge,
} from "./parts.tsx";
import { SaleQuestions } from "./sale-questions.tsx";
import { t } from "./words.ts";

/** The most join codes that one PDF can hold. Each code takes a page. */
const MAX_CODES_PER_PDF = 500;

const FILTERS = {
  allFlats: () => true,
  owing: ({ billing }) => !!billing?.balances.some(({ balance }) => balance > 0),
  notJoined: ({ people }) => !people.some(({ residencyId }) => residencyId),
  withoutShare: ({ share }) => share === null,
  withoutArea: ({ billing }) => !billing?.area,
} satisfies Record<string, (flat: Household) => boolean>;
const FILTER_NAMES = (Object.keys(FILTERS) as (keyof typeof FILTERS)[]).filter(
  (name) => installed.billing || (name !== "owing" && name !== "withoutArea"),
);

export default function Flats(): VNode {
  const { id } = useBuilding();
  const { q, sort, show } = useLocation().query;
  const flatsQuery = useFlatRows(id, !!(q || sort || show));
  const totals = flatsQuery.data?.totals;
  const actions = (
    <>
      {totals && totals.invited + totals.toInvite > 0 && (
        <InviteAll buildingId={id} totals={totals} />
      )}
      {totals && totals.units > 0 && (
        <PrintCodes
          buildingId={id}
          help={
            totals.units > MAX_CODES_PER_PDF
              ? `${t.codesHelp} ${t.mostCodes}`
              : t.codesHelp
          }
        />
      )}
      {totals && totals.invited + totals.toInvite + totals.withoutEmail > 0 && (
        <PrintPersonalCodes buildingId={id} />
      )}
      <a
        class={`btn btn-${totals?.units === 0 ? "primary" : "secondary"}`}
        href="/app/people/import"
      >
        {t.import}
      </a>
      <AddFlat />
    </>
  );
  return (
    <PeoplePage actions={actions}>
      <LostPayers payers={flatsQuery.data?.lostPayers ?? []} buildingId={id} />
      <SaleQuestions buildingId={id} />
      <WhenLoaded query={flatsQuery}>
        {(households) =>
          households.items.length === 0 ? (
            <EmptyState>{t.noFlats}</EmptyState>
          ) : (
            <FlatTable households={households} />
          )
        }
      </WhenLoaded>
      <a href="/app/people/removed">{t.removedFlats}</a>
    </PeoplePage>
  );
}

function FlatTable({
  households: { items, totals, nextCursor },
}: {
  households: Households;
}): VNode {
  const { id } = useBuilding();
  const { path, query, route } = useLocation();
  const show = FILTER_NAMES.find((name) => name === query.show) ?? "allFlats";
  const { claims, joined, invited, toInvite, withoutEmail } = totals;
  const columns = listColumns(id, items);
  const firstPage = {
    count: t.firstFlats({ count: items.length, all: totals.units }),
    sortable: columns.map((column) => column.id),
    hasFilter: true as const,
    isPartial: true,
    loadAll: async () => (await loadHouseholds(id, true)).items,
    async exportAll(): Promise<void> {
      const allFlats = (await loadHouseholds(id, true)).items;
      saveCsv(t.flats, listColumns(id, allFlats), allFlats);
    },
  };
  const showAll = nextCursor && (
    <a class="btn btn-secondary mb-3" href={withQuery(path, { ...query, show })}>
      {t.showAll}
    </a>
  );
  const toolbar = (
    <>
      <ActionSelect
        class="form-select-sm w-auto"
        label={t.show}
        value={show}
        choices={FILTER_NAMES.map((name) => [name, t[name]])}
        onChange={(value) => route(withQuery(path, { ...query, show: value }), true)}
      />
      {claims > 0 && (
        <a class="small fw-semibold" href="/app/people/claims">
          {t.waiting({ count: String(claims) })}
        </a>
      )}
    </>
  );
  return (
    <>
      {installed.billing && !items[0]?.billing && (
        <p class="alert alert-warning">{t.noBalances}</p>
      )}
      <DataTable
        label={t.flats}
        rows={items.filter(FILTERS[show])}
        rowId={({ unitId }) => unitId}
        columns={columns}
        {...(nextCursor ? { remote: firstPage } : {})}
        toolbar={toolbar}
        actions={(selected) => (
          <>
            {installed.billing && <EnterAreas flats={selected} />}
            <PrintCodes
              buildingId={id}
              unitIds={selected.map(({ unitId }) => unitId)}
              help={t.codesHelp}
            />
          </>
        )}
      />
      {showAll}
      <p class="small text-body-secondary mb-2">
        {t.joined({ count: joined, all: joined + invited + toInvite + withoutEmail })} ·{" "}
        {t.invited}: {invited} · {t.toInvite}: {toInvite} · {t.withoutEmail}:{" "}
        {withoutEmail}
      </p>
    </>
  );
}

const listCurrentOccupants = ({ people }: Household): Occupant[] =>
  people.filter(({ status }) => status !== "left");

function listColumns(
  buildingId: string,
  flats: readonly Household[],
): Column<Household>[] {
  const href = ({ unitId }: Household): string => flatHref(buildingId, unitId);
  return [
    {
      id: "flat",
      header: t.flat,
      value: (flat) => flat.unitName,
      cell: (flat) => (
        <a class="text-nowrap" href={href(flat)}>
          {flat.unitName}
        </a>
      ),
    },
    {
      id: "people",
      header: t.people,
      value: (flat) => listCurrentOccupants(flat).map(getOccupantName).join(", "),
      cell: (flat) => (
        <OccupantList occupants={listCurrentOccupants(flat)} href={href(flat)} />
      ),
    },
    {
      id: "floor",
      header: t.floor,
      value: (flat) => flat.floor,
      numeric: true,
      wideOnly: true,
    },
    {
      id: "share",
      header: t.share,
      value: (flat) => flat.share,
      numeric: true,
      wideOnly: true,
    },
    ...(installed.billing ? listBillingColumns(flats) : []),
  ];
}

function listBillingColumns(flats: readonly Household[]): Column<Household>[] {
  const currencies = new Set(
    flats.flatMap(
      ({ billing }) => billing?.balances.map((entry) => entry.currency) ?? [],
    ),
  );
  return [
    {
      id: "area",
      header: t.area,
      value: (flat) => fromHundredths(flat.billing?.area),
      numeric: true,
      wideOnly: true,
    },
    ...(currencies.size > 0 ? [...currencies] : [undefined]).flatMap(listMoneyColumns),
  ];
}

/**
 * Returns the columns for the overdue amount and the balance in one currency. `currency` is undefined if no flat has a
 * balance.
 */
const listMoneyColumns = (
  currency: string | undefined,
  index: number,
): Column<Household>[] =>
  (["overdue", "balance"] as const).map((name) => ({
    id: index === 0 ? name : name + currency,
    header: index === 0 ? t[name] : `${t[name]} (${currency})`,
    value: ({ billing }) =>
      billing &&
      (billing.balances.find((entry) => entry.currency === currency)?.[name] ?? 0),
    currency,
    numeric: true,
    ...(name === "overdue" && { wideOnly: true }),
  }));

const OccupantList = ({
  occupants,
  href,
}: {
  occupants: Occupant[];
  href: string;
}): VNode => (
  <div class="d-flex flex-wrap column-gap-3">
    {occupants.length === 0 && <span class="text-body-secondary">{t.nobody}</span>}
    {occupants.map((person) => (
      <span key={person.residencyId ?? person.contactId}>
        <a href={person.residencyId ? `/app/residencies/${person.residencyId}` : href}>
          {getOccupantName(person)}
        </a>{" "}
        <span class="d-none d-md-inline">
          <StatusBadge status={person.status} />
        </span>
      </span>
    ))}
  </div>
);
