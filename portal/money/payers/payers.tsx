/** The building's payers with their balances, the highest arrears first. */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import type { PayerAccount } from "../../api/api.ts";
import { useAll, useApi } from "../../api/hooks.ts";
import { type Column, DataTable } from "../../data-table/data-table.tsx";
import { localDay } from "../../invoices/fields.tsx";
import { t as invoices } from "../../invoices/words.ts";
import { day } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { Choice } from "../../ui/choice.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Listed } from "../../ui/loaded.tsx";
import { t as fees } from "../fees/words.ts";
import { FlatLinks, listNames, useFlats } from "../flats.tsx";
import { Frame } from "../frame.tsx";
import { t as sheets } from "../sheets/words.ts";
import { tabs } from "../words.ts";
import { UndecidedLinks } from "./links.tsx";
import { openAccount, PayerChoice, WithPayers } from "./payer-choice.tsx";
import { DueLetters, WaitingReminders } from "./reminders.tsx";
import { shown, sides, t } from "./words.ts";

export default function Payers(): VNode {
  const {
    path,
    query: { show },
    route,
  } = useLocation();
  const { id } = useBuilding();
  const has = show === "debt" || show === "credit" ? show : undefined;
  const accounts = useAll("/buildings/{id}/payer-accounts", {
    path: { id },
    query: { has },
  });
  return (
    <Frame wide>
      {() => (
        <>
          <UndecidedLinks />
          <WaitingReminders buildingId={id} />
          <DueLetters />
          <div class="d-flex flex-wrap align-items-end gap-2 mb-3">
            <div class="me-auto">
              <Choice
                label={t.show}
                value={has ?? "all"}
                choices={Object.entries(shown)}
                onChange={(next) => route(`${path}?show=${next}`, true)}
              />
            </div>
            <DialogButton
              title={t.add}
              onSubmit={async (values) =>
                route(`${path}/${await openAccount(id, values)}`)
              }
            >
              <p>{t.addHelp}</p>
              <WithPayers>{(payers) => <PayerChoice payers={payers} />}</WithPayers>
            </DialogButton>
            <a class="btn btn-secondary" href="/app/money/opening-balances">
              {sheets.importBalances}
            </a>
          </div>
          <Listed from={accounts} empty={has === "debt" ? t.noDebtors : t.nobody}>
            {(items) => <PayerTable of={items} />}
          </Listed>
        </>
      )}
    </Frame>
  );
}

const UNUSED = { currency: "", open: 0, overdue: 0, credit: 0 };

function PayerTable({ of }: { of: readonly PayerAccount[] }): VNode {
  const { id, timeZone } = useBuilding();
  const flats = useFlats();
  const debtors = new Map(
    useApi("/buildings/{id}/debtors", { path: { id } }).data?.items.map((one) => [
      one.accountId + one.currency,
      one,
    ]),
  );
  const rows = of
    .flatMap((account) =>
      (account.balances.length > 0 ? account.balances : [UNUSED]).map((balance) => ({
        ...debtors.get(account.id + balance.currency),
        ...account,
        ...balance,
        flats: flats.find(account.unitIds),
      })),
    )
    .sort(
      (a, b) => b.overdue - a.overdue || b.open - a.open || a.name.localeCompare(b.name),
    );
  type Row = (typeof rows)[number];
  const sum = (field: "open" | "overdue" | "credit", header: string): Column<Row> => ({
    id: field,
    header,
    value: (row) => row[field] || null,
    currency: ({ currency }) => currency,
  });
  const columns: Column<Row>[] = [
    {
      id: "name",
      header: t.name,
      value: ({ name }) => name,
      cell: (row) => <a href={`/app/money/payers/${row.id}`}>{row.name}</a>,
    },
    {
      id: "flat",
      header: fees.unit,
      wideOnly: true,
      value: (row) => listNames(row.flats),
      cell: (row) => <FlatLinks of={row.flats} />,
    },
    { id: "address", header: t.address, wideOnly: true, value: ({ address }) => address },
    {
      id: "due",
      header: invoices.due,
      wideOnly: true,
      value: ({ oldestDueAt: at }) => at && localDay(at, timeZone),
      cell: ({ oldestDueAt: at }) => at && day(at, timeZone),
    },
    {
      id: "reminders",
      header: t.reminderLevel,
      wideOnly: true,
      numeric: true,
      value: ({ reminders }) => reminders || null,
    },
    sum("open", sides.debt),
    { ...sum("overdue", invoices.overdue), wideOnly: true },
    sum("credit", sides.credit),
  ];
  return (
    <DataTable
      label={tabs.payers}
      rows={rows}
      rowId={(row) => row.id + row.currency}
      columns={columns}
    />
  );
}
