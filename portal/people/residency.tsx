/**
 * The view of one residency, which links a user to a flat. It serves both the resident and the manager who decides on
 * the resident's claim.
 */

import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Residency } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { waitForBuildingAccess } from "../entrance/wait-for-access.ts";
import { formatDay } from "../language/format.ts";
import { manages, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card, FactList, Page, Row, Rows } from "../ui/page.tsx";
import { ResidencyActions } from "./decisions.tsx";
import { MoveOut, toLeaver } from "./leaving.tsx";
import { PartnerRequest } from "./partner.tsx";
import {
  describeStay,
  flatHref,
  getOccupantName,
  MovedOutNote,
  StatusBadge,
} from "./parts.tsx";
import { relations, statusHints, t } from "./words.ts";

export default function ResidencyView({ id }: { id: string }): VNode {
  const { me, buildings } = usePerson();
  const residencyQuery = useApi("/residencies/{id}", { path: { id } });
  const data = residencyQuery.data;
  const isManager = data !== undefined && manages(me, data.buildingId);
  const title = isManager ? (data.claimant?.displayName ?? t.nameless) : t.yourFlat;
  const back = isManager
    ? data.status === "pending"
      ? "/app/people/claims"
      : flatHref(data.buildingId, data.unitId)
    : "/app/";
  const timeZone = buildings.find(
    (building) => building.id === data?.buildingId,
  )?.timeZone;
  const { route } = useLocation();
  // `isContinued` means that a contact or a newer residency stands for the person, so leave this view.
  useEffect(() => {
    if (data?.isContinued) route(back, true);
  }, [data?.isContinued, back, route]);
  return (
    <Page title={data ? title : t.flat} back={back}>
      <WhenLoaded query={residencyQuery}>
        {(residency) => (
          <>
            <Card>
              <p role="status">
                <StatusBadge status={residency.status} />{" "}
                {!isManager && statusHints[residency.status]}
              </p>
              <MovedOutNote movedOut={residency.movedOut} />
              <FactList
                facts={[
                  [
                    t.flat,
                    <FlatLabel key="flat" residency={residency} isLink={isManager} />,
                  ],
                  [t.relation, relations[residency.relation]],
                  [t.email, residency.claimant?.email],
                  [t.phone, residency.claimant?.phone],
                  [
                    t.askedOn,
                    residency.status === "pending" &&
                      formatDay(residency.createdAt, timeZone),
                  ],
                  [t.firstDay, residency.from && formatDay(residency.from)],
                  [t.lastDay, residency.to && formatDay(residency.to)],
                  [t.partners, residency.partners?.map(({ name }) => name).join(", ")],
                  [t.reason, residency.reason],
                ]}
              />
              <div class="d-flex flex-wrap gap-2 mt-3">
                {isManager ? (
                  <ResidencyActions residency={residency} />
                ) : (
                  <ResidentActions residency={residency} />
                )}
              </div>
            </Card>
            {isManager && <UnconfirmedFirstDay residency={residency} />}
            <PartnerRequest residency={residency} isManager={isManager} />
            {isManager && residency.status === "pending" && (
              <ListedOccupants residency={residency} />
            )}
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}

function UnconfirmedFirstDay({
  residency: { id, from, isFirstDayUnconfirmed },
}: {
  residency: Residency;
}): VNode | null {
  if (!from || !isFirstDayUnconfirmed) return null;
  return (
    <Card>
      <p>{t.firstDayUnconfirmed({ day: formatDay(from) })}</p>
      <ActionButton
        onClick={() => api.patch("/residencies/{id}", { path: { id }, body: { from } })}
      >
        {t.confirmFirstDay}
      </ActionButton>
    </Card>
  );
}

function FlatLabel({
  residency,
  isLink,
}: {
  residency: Residency;
  isLink: boolean;
}): VNode {
  const name = `${residency.unitName}, ${residency.buildingName}`;
  return isLink ? (
    <a href={flatHref(residency.buildingId, residency.unitId)}>{name}</a>
  ) : (
    <span>{name}</span>
  );
}

function ResidentActions({ residency }: { residency: Residency }): VNode {
  const { route } = useLocation();
  const { selectBuilding } = usePerson();
  async function openBuilding(): Promise<void> {
    await waitForBuildingAccess(residency.buildingId);
    route("/app/");
    selectBuilding(residency.buildingId);
  }
  if (residency.status === "pending")
    return (
      <DialogButton
        title={t.withdraw}
        kind="danger"
        onSubmit={() =>
          api.post("/residencies/{id}/end", { path: { id: residency.id }, body: {} })
        }
      />
    );
  if (residency.status === "upcoming") return <MoveOut {...toLeaver(residency)} />;
  if (residency.status !== "verified")
    return (
      <a class="btn btn-secondary" href="/app/claim">
        {t.find}
      </a>
    );
  return (
    <>
      <ActionButton worksWhenRetired kind="primary" onClick={openBuilding}>
        {t.enter}
      </ActionButton>
      <MoveOut {...toLeaver(residency)} />
    </>
  );
}

/**
 * Lists the people who are already recorded for the claimed flat, so that the manager can compare the claim with them.
 */
function ListedOccupants({
  residency: { buildingId: id, unitId, unitName },
}: {
  residency: Residency;
}): VNode {
  const flatQuery = useApi("/buildings/{id}/people", { path: { id }, query: { unitId } });
  return (
    <>
      <h2 class="h5 mt-4">{t.known({ flat: unitName })}</h2>
      <WhenLoaded query={flatQuery}>
        {({ items: [flat] }) =>
          flat?.people.length ? (
            <Rows>
              {flat.people.map((person) => (
                <Row
                  key={person.residencyId ?? person.contactId}
                  title={getOccupantName(person)}
                  aside={<StatusBadge status={person.status} />}
                >
                  {[describeStay(person), person.email].filter(Boolean).join(" · ")}
                </Row>
              ))}
            </Rows>
          ) : (
            <p class="text-body-secondary">{t.nobody}</p>
          )
        }
      </WhenLoaded>
    </>
  );
}
