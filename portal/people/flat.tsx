/** Everything about one flat. A removed flat keeps its page, for its history. */

import type { VNode } from "preact";
import type { Household } from "../api/api.ts";
import { useAll, useApi } from "../api/hooks.ts";
import { describeBalance } from "../invoices/parts.tsx";
import { t as invoices } from "../invoices/words.ts";
import { locale } from "../language/language.ts";
import { installed } from "../shell/services.ts";
import { Empty, Loaded } from "../ui/loaded.tsx";
import { Card, Heading, Page, Row, Rows } from "../ui/page.tsx";
import { refusals } from "../ui/words.ts";
import { EditFlat, fromHundredths } from "./flat-forms.tsx";
import { FlatRecords, type Place } from "./flat-records.tsx";
import { PrintCodes } from "./joining.tsx";
import { LostPayers } from "./lost-payers.tsx";
import { StatusBadge, stayOf } from "./parts.tsx";
import { AddPerson, PersonRow } from "./person.tsx";
import { RemoveFlat, RestoreFlat } from "./removal.tsx";
import { t } from "./words.ts";

export default function Flat({ buildingId, unitId }: Place): VNode {
  const [place, path] = [{ buildingId, unitId }, { id: buildingId }];
  const found = useApi("/buildings/{id}/people", {
    path,
    query: { unitId, billing: true },
  });
  const flat = found.data?.items[0];
  const isMissing = found.data?.items.length === 0;
  const removed = useAll(
    "/buildings/{id}/units",
    { path, query: { retired: true } },
    { enabled: isMissing },
  );
  const gone = removed.data?.find(({ id }) => id === unitId);
  const name = flat?.unitName ?? gone?.name;
  const { lastDay } = flat ?? gone ?? {};
  const actions = flat && (
    <>
      <AddPerson unitId={unitId} />
      <PrintCodes buildingId={buildingId} unitIds={[unitId]} help={t.codeHelp} />
      <EditFlat of={flat} buildingId={buildingId} />
      <RemoveFlat id={unitId} lastDay={lastDay} />
    </>
  );
  return (
    <Page title={name ?? t.flat} back="/app/people" actions={actions} wide>
      <Loaded<unknown> from={isMissing ? removed : found}>
        {() =>
          name === undefined ? (
            <Empty>{refusals[404]}</Empty>
          ) : (
            <>
              <LostPayers
                of={found.data?.lostPayers.filter((one) => one.unitId === unitId) ?? []}
                buildingId={buildingId}
              />
              {(!flat || lastDay) && (
                <RestoreFlat id={unitId} lastDay={lastDay} isRemoved={!flat} />
              )}
              {flat && <Figures of={flat} />}
              <div class="row row-cols-1 row-cols-xl-2 gx-4">
                <div>
                  <Heading text={t.people} />
                  {flat?.people.length ? (
                    <Rows>
                      {flat.people.map((one) => (
                        <PersonRow key={one.residencyId ?? one.contactId} of={one} />
                      ))}
                    </Rows>
                  ) : (
                    <Empty>{t.nobody}</Empty>
                  )}
                  <Others {...place} />
                </div>
                <div>
                  <FlatRecords {...place} />
                </div>
              </div>
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

function Figures({ of: { floor, share, staircase, billing } }: { of: Household }): VNode {
  const balances = billing?.balances.map(({ balance, currency }) =>
    describeBalance(balance, currency),
  );
  const feeShare = fromHundredths(billing?.feeShare);
  const figures: [string, string | number | null | undefined][] = [
    [t.share, share],
    [t.floor, floor],
  ];
  if (installed.billing) {
    figures.splice(1, 0, [t.area, fromHundredths(billing?.area)]);
    figures.unshift([t.balance, balances && (balances.join(", ") || invoices.settled)]);
  }
  if (staircase) figures.push([t.staircase, staircase]);
  if (feeShare !== undefined) figures.push([t.feeShare, feeShare]);
  return (
    <Card>
      <dl class="d-flex flex-wrap column-gap-5 row-gap-2 mb-0">
        {figures.map(([name, value]) => (
          <div key={name}>
            <dt class="small fw-normal text-body-secondary">{name}</dt>
            <dd class="fs-5 fw-semibold mb-0">
              {typeof value === "number"
                ? value.toLocaleString(locale())
                : (value ?? "–")}
            </dd>
          </div>
        ))}
      </dl>
    </Card>
  );
}

/** Claims, and those who have left: their last day can still be corrected. */
function Others(query: Place): VNode | null {
  const others = useApi("/residencies", { query }).data?.items.filter(
    ({ status, isContinued }) =>
      !isContinued && status !== "verified" && status !== "upcoming",
  );
  if (!others?.length) return null;
  return (
    <>
      <h2 class="h5 mt-4">{t.others}</h2>
      <Rows>
        {others.map((one) => (
          <Row
            key={one.id}
            title={one.claimant?.displayName ?? t.nameless}
            href={`/app/residencies/${one.id}`}
            aside={<StatusBadge of={one.status} />}
          >
            {stayOf(one)}
          </Row>
        ))}
      </Rows>
    </>
  );
}
