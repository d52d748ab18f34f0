/** Shows one month's fees for all buildings: which have been charged, which have not, and why not. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { useApi } from "../../api/hooks.ts";
import { formatSum } from "../../data-table/column.ts";
import { type Column, DataTable } from "../../data-table/data-table.tsx";
import { getToday } from "../../language/period.ts";
import { texts } from "../../language/texts.ts";
import { inBuilding } from "../../shell/address.ts";
import { useBuilding } from "../../shell/person.ts";
import { useBuildingNames, useScope } from "../../shell/scope.tsx";
import { ActionButton } from "../../ui/button.tsx";
import { ControlledSelect } from "../../ui/choice.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Badge, type Tone } from "../../ui/page.tsx";
import { InputError } from "../../ui/problem.tsx";
import { errorMessages } from "../../ui/words.ts";
import { firstOfMonth, formatPeriodName } from "../calendar.ts";
import { FlatLinks } from "../flats.tsx";
import { t as moneyTexts } from "../words.ts";
import {
  downloadLetters,
  type Fee,
  issueFee,
  loadPreviews,
  type Previews,
} from "./issue-many.ts";
import { explain, t as feeTexts } from "./words.ts";

const t = texts("money/allFees");

const MONTH_OFFSETS = [1, 0, -1, -2, -3, -4, -5];

export function AllFees(): VNode {
  const { path, query, route } = useLocation();
  const { link } = useScope();
  const now = getToday(useBuilding().timeZone);
  const month = query.month ?? now.slice(0, 7);
  const months = new Set([
    ...MONTH_OFFSETS.map((offset) => firstOfMonth(now, offset).slice(0, 7)),
    month,
  ]);
  const feesQuery = useApi(
    "/fees",
    { query: { month } },
    { pollWhile: ({ items }) => items.some(isInProgress) },
  );
  const monthSelect = (
    <ControlledSelect
      label={t.month}
      value={month}
      choices={[...months].map((value) => [value, formatPeriodName(value)])}
      onChange={(next) => route(link(path, { month: next }), true)}
    />
  );
  return (
    <WhenLoaded query={feesQuery}>
      {({ items }) => (
        <MonthFees key={month} month={month} items={items} monthSelect={monthSelect} />
      )}
    </WhenLoaded>
  );
}

const isIssuable = ({ preview }: Fee): boolean => Boolean(preview?.invoices);
const isInProgress = ({ run }: Fee): boolean =>
  run?.status === "issuing" || run?.status === "crediting";
const countIssued = ({ run }: Fee): number => (run ? run.issued - run.credited : 0);
const isUnfinished = (fee: Fee): boolean =>
  fee.preview
    ? isIssuable(fee)
    : Boolean(fee.refusal || fee.run?.drafts || countIssued(fee) === 0);

function MonthFees({
  month,
  items,
  monthSelect,
}: {
  month: string;
  items: Fee[];
  monthSelect: VNode;
}): VNode {
  const { managedBuildings } = useScope();
  const nameBuilding = useBuildingNames();
  // The previews are kept in state and not in a query, because a query would recompute them all after every change in
  // any building.
  const [previews, setPreviews] = useState<Previews>();
  const rows = items
    .filter(({ buildingId }) => nameBuilding(buildingId))
    .map((fee) => {
      const { preview, refusal, run } = previews?.get(fee.planId) ?? {};
      // The preview's run is used if it is newer, because the list may not yet show who has been charged.
      const isNewer = run && run.version > (fee.run?.version ?? 0);
      return {
        ...fee,
        ...(isNewer && { run }),
        ...(preview && { preview }),
        ...(refusal && { refusal }),
      };
    });
  const buildingsWithoutPlan = managedBuildings.filter(
    ({ id }) => !rows.some(({ buildingId }) => buildingId === id),
  );
  const hasLetters = rows.some((fee) => countIssued(fee) > 0);
  const [omittedFees, setOmittedFees] = useState<Fee[]>([]);
  const columns = listColumns(nameBuilding, previews !== undefined);

  async function issue(issuableFees: readonly Fee[]): Promise<void> {
    setOmittedFees([]);
    for (const fee of issuableFees) {
      const outcome = await issueFee(fee);
      setPreviews((previous) => new Map(previous).set(fee.planId, outcome));
    }
  }
  async function printLetters(): Promise<void> {
    // Runs that have issued no invoice yet are included, so that the API rejects the download while a run is still
    // being issued.
    const runIds = rows.flatMap(({ run }) => run?.id ?? []);
    if (!(await downloadLetters(`${feeTexts.letters} ${month}.pdf`, runIds)))
      throw new InputError(feeTexts.noLetters);
    setOmittedFees(rows.filter(isUnfinished));
  }
  const renderIssueButton = (
    title: string,
    candidates: readonly Fee[],
    onDone = () => {},
  ): VNode | null => {
    const issuableFees = candidates.filter(isIssuable);
    if (issuableFees.length === 0) return null;
    const count = issuableFees.reduce(
      (sum, { preview }) => sum + (preview?.invoices ?? 0),
      0,
    );
    return (
      <DialogButton
        title={title}
        openerKind="primary"
        onSubmit={() => issue(issuableFees)}
        onDone={onDone}
      >
        <p class="fw-semibold">
          {feeTexts.missing({
            some: feeTexts.invoices({ count }),
            sum: formatSum(toIssueColumn(), issuableFees),
          })}
        </p>
        <p>{feeTexts.issueHelp}</p>
      </DialogButton>
    );
  };

  return (
    <>
      <div class="d-flex flex-wrap align-items-end gap-2 mb-3">
        <div class="me-auto">{monthSelect}</div>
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
        {renderIssueButton(feeTexts.issueAll, rows)}
        {hasLetters && (
          <ActionButton explain={explain} onClick={printLetters}>
            {feeTexts.letters}
          </ActionButton>
        )}
      </div>
      {omittedFees.length > 0 && (
        <p class="alert alert-warning" role="status">
          {t.leftOut({
            fees: omittedFees
              .map((fee) => `${nameBuilding(fee.buildingId)} (${fee.name})`)
              .join(", "),
          })}
        </p>
      )}
      {rows.length > 0 && (
        <DataTable
          label={t.title({ month: formatPeriodName(month) })}
          rows={rows}
          rowId={({ planId }) => planId}
          columns={columns}
          initialSort="building"
          actions={
            previews &&
            ((selected, clear) => renderIssueButton(t.issueSelected, selected, clear))
          }
        />
      )}
      {buildingsWithoutPlan.length > 0 && (
        <p>
          {t.withoutPlan}{" "}
          {buildingsWithoutPlan.map(({ id, name }, index) => (
            <span key={id}>
              {index > 0 && ", "}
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

function describeStatus(fee: Fee): [text: string, tone: Tone] {
  const { run, preview, refusal } = fee;
  if (run?.status === "issuing" || run?.status === "crediting")
    return [feeTexts[run.status], "info"];
  if (refusal) return [t.blocked, "danger"];
  const remainingCount = preview?.invoices ?? run?.drafts ?? 0;
  if (remainingCount > 0) return [t.left({ count: remainingCount }), "warning"];
  if (countIssued(fee) > 0) return [t.issued({ count: countIssued(fee) }), "success"];
  return preview ? [t.nobodyOwes, "secondary"] : [t.notCharged, "warning"];
}

function Status({ fee }: { fee: Fee }): VNode {
  const { buildingId, refusal, preview, run } = fee;
  const [text, tone] = describeStatus(fee);
  const unitsWithoutPayer = preview?.open ?? run?.open ?? [];
  const reasons: Readonly<Record<string, string>> = { ...explain, CHANGED: t.changed };
  return (
    <>
      <Badge tone={tone}>{text}</Badge>
      {refusal && (
        <div>
          {reasons[refusal.code] ?? errorMessages[refusal.code] ?? errorMessages[409]}
        </div>
      )}
      {unitsWithoutPayer.length > 0 && (
        <div>
          {feeTexts.withoutPayer}{" "}
          <FlatLinks flats={unitsWithoutPayer} buildingId={buildingId} />
        </div>
      )}
    </>
  );
}

function listColumns(
  nameBuilding: (id: string) => string,
  hasPreview: boolean,
): Column<Fee>[] {
  const getPlanPath = ({ planId, period, run }: Fee): string =>
    run ? `/app/money/runs/${run.id}` : `/app/money/plans/${planId}?period=${period}`;
  const formatPlan = ({ name, period }: Fee): string =>
    `${name}, ${formatPeriodName(period)}`;
  return [
    {
      id: "building",
      header: moneyTexts.building,
      value: ({ buildingId }) => nameBuilding(buildingId),
      cell: (fee) => (
        <>
          <a href={inBuilding(fee.buildingId, "/app/money")}>
            {nameBuilding(fee.buildingId)}
          </a>
          <div class="d-md-none">
            <a href={getPlanPath(fee)}>{fee.name}</a>
            <div>
              <Status fee={fee} />
            </div>
          </div>
        </>
      ),
    },
    {
      id: "plan",
      header: t.plan,
      wideOnly: true,
      value: formatPlan,
      cell: (fee) => <a href={getPlanPath(fee)}>{formatPlan(fee)}</a>,
    },
    {
      id: "status",
      header: t.status,
      wideOnly: true,
      value: (fee) => describeStatus(fee)[0],
      cell: (fee) => <Status fee={fee} />,
    },
    {
      id: "issued",
      header: feeTexts.issued,
      value: ({ run }) => run?.issuedTotal || null,
      currency: ({ currency }) => currency,
      ...(hasPreview && { wideOnly: true }),
    },
    ...(hasPreview ? [toIssueColumn()] : []),
  ];
}
