/** A month's fees of all buildings: what is charged, what is not and why. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { useApi } from "../../api/hooks.ts";
import { formatSum } from "../../data-table/column.ts";
import { type Column, DataTable } from "../../data-table/data-table.tsx";
import { today } from "../../invoices/fields.tsx";
import { texts } from "../../language/texts.ts";
import { inBuilding } from "../../shell/address.ts";
import { useBuilding } from "../../shell/person.ts";
import { useBuildingNames, useScope } from "../../shell/scope.tsx";
import { ActionButton } from "../../ui/button.tsx";
import { Choice } from "../../ui/choice.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { Badge, type Tone } from "../../ui/page.tsx";
import { InputError } from "../../ui/problem.tsx";
import { firstOfMonth, periodName } from "../calendar.ts";
import { FlatLinks } from "../flats.tsx";
import { t as all } from "../words.ts";
import {
  downloadLetters,
  type Fee,
  issueFee,
  loadPreviews,
  type Previews,
} from "./issue-many.ts";
import { explain, t as fees } from "./words.ts";

const t = texts("money/allFees");

const MONTHS = [1, 0, -1, -2, -3, -4, -5];

export function AllFees(): VNode {
  const { path, query, route } = useLocation();
  const { link } = useScope();
  const now = today(useBuilding().timeZone);
  const month = query.month ?? now.slice(0, 7);
  const months = new Set([
    ...MONTHS.map((later) => firstOfMonth(now, later).slice(0, 7)),
    month,
  ]);
  const found = useApi(
    "/fees",
    { query: { month } },
    { pollWhile: ({ items }) => items.some(isAtWork) },
  );
  const choice = (
    <Choice
      label={t.month}
      value={month}
      choices={[...months].map((one) => [one, periodName(one)])}
      onChange={(next) => route(link(path, { month: next }), true)}
    />
  );
  return (
    <Loaded from={found}>
      {({ items }) => <Month key={month} month={month} items={items} choice={choice} />}
    </Loaded>
  );
}

const isIssuable = ({ preview }: Fee): boolean => Boolean(preview?.invoices);
const isAtWork = ({ run }: Fee): boolean =>
  run?.status === "issuing" || run?.status === "crediting";
const countIssued = ({ run }: Fee): number => (run ? run.issued - run.credited : 0);
const isUnfinished = (fee: Fee): boolean =>
  fee.preview
    ? isIssuable(fee)
    : Boolean(fee.refusal || fee.run?.drafts || countIssued(fee) === 0);

function Month({
  month,
  items,
  choice,
}: {
  month: string;
  items: Fee[];
  choice: VNode;
}): VNode {
  const { managed } = useScope();
  const nameBuilding = useBuildingNames();
  // No query, because every change in any building would compute them all again.
  const [previews, setPreviews] = useState<Previews>();
  const rows = items
    .filter(({ buildingId }) => nameBuilding(buildingId))
    .map((fee) => {
      const { preview, refusal, run } = previews?.get(fee.planId) ?? {};
      // The list may be older than the preview, and not know yet who has been charged.
      const isNewer = run && run.version > (fee.run?.version ?? 0);
      return {
        ...fee,
        ...(isNewer && { run }),
        ...(preview && { preview }),
        ...(refusal && { refusal }),
      };
    });
  const withoutPlan = managed.filter(
    ({ id }) => !rows.some(({ buildingId }) => buildingId === id),
  );
  const hasLetters = rows.some((fee) => countIssued(fee) > 0);
  const [leftOut, setLeftOut] = useState<Fee[]>([]);
  const columns = listColumns(nameBuilding, previews !== undefined);

  async function issue(chosen: readonly Fee[]): Promise<void> {
    setLeftOut([]);
    for (const fee of chosen) {
      const outcome = await issueFee(fee);
      setPreviews((before) => new Map(before).set(fee.planId, outcome));
    }
  }
  async function printLetters(): Promise<void> {
    // Also the runs without an invoice so far, so that the API refuses while one is being issued.
    const runIds = rows.flatMap(({ run }) => run?.id ?? []);
    if (!(await downloadLetters(`${fees.letters} ${month}.pdf`, runIds)))
      throw new InputError(fees.noLetters);
    setLeftOut(rows.filter(isUnfinished));
  }
  const issueButton = (
    title: string,
    among: readonly Fee[],
    onDone = () => {},
  ): VNode | null => {
    const chosen = among.filter(isIssuable);
    if (chosen.length === 0) return null;
    const count = chosen.reduce((sum, { preview }) => sum + (preview?.invoices ?? 0), 0);
    return (
      <DialogButton
        title={title}
        opener="primary"
        onSubmit={() => issue(chosen)}
        onDone={onDone}
      >
        <p class="fw-semibold">
          {fees.missing({
            some: fees.invoices({ count }),
            sum: formatSum(toIssueColumn(), chosen),
          })}
        </p>
        <p>{fees.issueHelp}</p>
      </DialogButton>
    );
  };

  return (
    <>
      <div class="d-flex flex-wrap align-items-end gap-2 mb-3">
        <div class="me-auto">{choice}</div>
        {rows.length > 0 && (
          <ActionButton
            kind={previews ? "secondary" : "primary"}
            onClick={async () =>
              setPreviews(
                await loadPreviews(month, [
                  ...new Set(rows.map(({ buildingId }) => buildingId)),
                ]),
              )
            }
          >
            {t.preview}
          </ActionButton>
        )}
        {issueButton(fees.issueAll, rows)}
        {hasLetters && (
          <ActionButton explain={explain} onClick={printLetters}>
            {fees.letters}
          </ActionButton>
        )}
      </div>
      {leftOut.length > 0 && (
        <p class="alert alert-warning" role="status">
          {t.leftOut({
            fees: leftOut
              .map((fee) => `${nameBuilding(fee.buildingId)} (${fee.name})`)
              .join(", "),
          })}
        </p>
      )}
      {rows.length > 0 && (
        <DataTable
          label={t.title({ month: periodName(month) })}
          rows={rows}
          rowId={({ planId }) => planId}
          columns={columns}
          initialSort="building"
          actions={
            previews &&
            ((selected, clear) => issueButton(t.issueSelected, selected, clear))
          }
        />
      )}
      {withoutPlan.length > 0 && (
        <p>
          {t.withoutPlan}{" "}
          {withoutPlan.map(({ id, name }, at) => (
            <span key={id}>
              {at > 0 && ", "}
              <a href={inBuilding(id, "/app/money/fees")}>{name}</a>
            </span>
          ))}
        </p>
      )}
    </>
  );
}

const toIssueColumn = (): Column<Fee> => ({
  id: "open",
  header: t.toIssue,
  value: ({ preview }) => preview?.total || null,
  currency: ({ currency }) => currency,
});

function describe(fee: Fee): [text: string, tone: Tone] {
  const { run, preview, refusal } = fee;
  if (run?.status === "issuing" || run?.status === "crediting")
    return [fees[run.status], "info"];
  if (refusal) return [t.blocked, "danger"];
  const left = preview?.invoices ?? run?.drafts ?? 0;
  if (left > 0) return [t.left({ count: left }), "warning"];
  if (countIssued(fee) > 0) return [t.issued({ count: countIssued(fee) }), "success"];
  return preview ? [t.nobodyOwes, "secondary"] : [t.notCharged, "warning"];
}

function Status({ of }: { of: Fee }): VNode {
  const { buildingId, refusal, preview, run } = of;
  const [text, tone] = describe(of);
  const open = preview?.open ?? run?.open ?? [];
  const reasons: Readonly<Record<string, string>> = { ...explain, CHANGED: t.changed };
  return (
    <>
      <Badge tone={tone}>{text}</Badge>
      {refusal && <div>{reasons[refusal.code] ?? refusal.message}</div>}
      {open.length > 0 && (
        <div>
          {fees.withoutPayer} <FlatLinks of={open} buildingId={buildingId} />
        </div>
      )}
    </>
  );
}

function listColumns(
  nameBuilding: (id: string) => string,
  hasPreview: boolean,
): Column<Fee>[] {
  const toPlan = ({ planId, period, run }: Fee): string =>
    run ? `/app/money/runs/${run.id}` : `/app/money/plans/${planId}?period=${period}`;
  const namePlan = ({ name, period }: Fee): string => `${name}, ${periodName(period)}`;
  return [
    {
      id: "building",
      header: all.building,
      value: ({ buildingId }) => nameBuilding(buildingId),
      cell: (fee) => (
        <>
          <a href={inBuilding(fee.buildingId, "/app/money")}>
            {nameBuilding(fee.buildingId)}
          </a>
          <div class="d-md-none">
            <a href={toPlan(fee)}>{fee.name}</a>
            <div>
              <Status of={fee} />
            </div>
          </div>
        </>
      ),
    },
    {
      id: "plan",
      header: t.plan,
      wideOnly: true,
      value: namePlan,
      cell: (fee) => <a href={toPlan(fee)}>{namePlan(fee)}</a>,
    },
    {
      id: "status",
      header: t.status,
      wideOnly: true,
      value: (fee) => describe(fee)[0],
      cell: (fee) => <Status of={fee} />,
    },
    {
      id: "issued",
      header: fees.issued,
      value: ({ run }) => run?.issuedTotal || null,
      currency: ({ currency }) => currency,
      ...(hasPreview && { wideOnly: true }),
    },
    ...(hasPreview ? [toIssueColumn()] : []),
  ];
}
