/** The page of one flat. A removed flat keeps its page, so that its history can still be read. */

import type { VNode } from "preact";
import type { Household } from "../api/api.ts";
import { useAllPages, useApi } from "../api/hooks.ts";
import { describeBalance } from "../invoices/parts.tsx";
import { t as invoices } from "../invoices/words.ts";
import { locale } from "../language/language.ts";
import { installed } from "../shell/services.ts";
import { EmptyState, WhenLoaded } from "../ui/loaded.tsx";
import { Card, Heading, Page, Row, Rows } from "../ui/page.tsx";
import { errorMessages } from "../ui/words.ts";
import { OpenCodes, PrintCodes } from "./codes.tsx";
import { EditFlat, fromHundredths } from "./flat-forms.tsx";
import { type FlatIds, FlatRecords } from "./flat-records.tsx";
import { LostPayers } from "./lost-payers.tsx";
import { PartnerRequestRows } from "./partner.tsx";
import { describeStay, StatusBadge } from "./parts.tsx";
import { AddPerson, PersonRow } from "./person.tsx";
import { RemoveFlat, RestoreFlat } from "./removal.tsx";
import { SaleQuestions } from "./sale-questions.tsx";
import { t } from "./words.ts";

export default function Flat({ buildingId, unitId }: FlatIds): VNode {
  const [flatIds, path] = [{ buildingId, unitId }, { id: buildingId }];
  const flatQuery = useApi("/buildings/{id}/people", {
    path,
    query: { unitId, billing: true },
  });
  const flat = flatQuery.data?.items[0];
  const isMissing = flatQuery.data?.items.length === 0;
  const removedUnits = useAllPages(
    "/buildings/{id}/units",
    { path, query: { retired: true } },
    { enabled: isMissing },
  );
  const removedFlat = removedUnits.data?.find(({ id }) => id === unitId);
  const name = flat?.unitName ?? removedFlat?.name;
  const { lastDay } = flat ?? removedFlat ?? {};
  const actions = flat && (
    <>
      <AddPerson unitId={unitId} />
      <PrintCodes buildingId={buildingId} unitIds={[unitId]} help={t.codeHelp} />
      <EditFlat flat={flat} buildingId={buildingId} />
      <RemoveFlat id={unitId} lastDay={lastDay} />
    </>
  );
  return (
    <Page title={name ?? t.flat} back="/app/people" actions={actions} wide>
      <WhenLoaded<unknown> query={isMissing ? removedUnits : flatQuery}>
        {() =>
          name === undefined ? (
            <EmptyState>{errorMessages[404]}</EmptyState>
          ) : (
            <>
              <LostPayers
                payers={
                  flatQuery.data?.lostPayers.filter((payer) => payer.unitId === unitId) ??
                  []
                }
                buildingId={buildingId}
              />
              <SaleQuestions {...flatIds} />
              {(!flat || lastDay) && (
                <RestoreFlat id={unitId} lastDay={lastDay} isRemoved={!flat} />
              )}
              {flat && <KeyFigures flat={flat} />}
              <div class="row row-cols-1 row-cols-xl-2 gx-4">
                <div>
                  <Heading text={t.people} />
                  {flat?.people.length ? (
                    <Rows>
                      {flat.people.map((person) => (
                        <PersonRow
                          key={person.residencyId ?? person.contactId}
                          person={person}
                          flat={flat}
                        />
                      ))}
                    </Rows>
                  ) : (
                    <EmptyState>{t.nobody}</EmptyState>
                  )}
                  <PartnerRequests {...flatIds} />
                  <ClaimsAndFormerResidents {...flatIds} />
                  {flat && <OpenCodes flat={flat} />}
                </div>
                <div>
                  <FlatRecords {...flatIds} />
                </div>
              </div>
            </>
          )
        }
      </WhenLoaded>
    </Page>
  );
}

function KeyFigures({
  flat: { floor, share, staircase, billing },
}: {
  flat: Household;
}): VNode {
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

function PartnerRequests(flatIds: FlatIds): VNode | null {
  const query = { ...flatIds, withPartnerRequest: true };
  const requests = useAllPages("/residencies", { query }).data;
  if (!requests?.length) return null;
  return (
    <>
      <h2 class="h5 mt-4">{t.partnerRequests}</h2>
      <PartnerRequestRows requests={requests} />
    </>
  );
}

/**
 * Lists the flat's claims and former residents. Former residents are listed so that a manager can still correct their
 * last day.
 */
function ClaimsAndFormerResidents(query: FlatIds): VNode | null {
  const residencies = useApi("/residencies", { query }).data?.items.filter(
    ({ status, isContinued }) =>
      !isContinued && status !== "verified" && status !== "upcoming",
  );
  if (!residencies?.length) return null;
  return (
    <>
      <h2 class="h5 mt-4">{t.others}</h2>
      <Rows>
        {residencies.map((residency) => (
          <Row
            key={residency.id}
            title={residency.claimant?.displayName ?? t.nameless}
            href={`/app/residencies/${residency.id}`}
            aside={<StatusBadge status={residency.status} />}
          >
            {describeStay(residency)}
          </Row>
        ))}
      </Rows>
    </>
  );
}
