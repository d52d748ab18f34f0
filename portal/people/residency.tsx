/** A claim or a stay in a flat, for the manager who decides it and for the person. */

import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Residency } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { arriveIn } from "../entrance/arrive.ts";
import { day } from "../language/format.ts";
import { manages, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Card, Facts, Page, Row, Rows } from "../ui/page.tsx";
import { Decisions, MoveOut } from "./decisions.tsx";
import { flatHref, nameOf, StatusBadge, stayOf } from "./parts.tsx";
import { next, relations, t } from "./words.ts";

export default function OneResidency({ id }: { id: string }): VNode {
  const { me, buildings } = usePerson();
  const found = useApi("/residencies/{id}", { path: { id } });
  const one = found.data;
  const decides = one !== undefined && manages(me, one.buildingId);
  const title = decides ? (one.claimant?.displayName ?? t.nameless) : t.yourFlat;
  const back = decides
    ? one.status === "pending"
      ? "/app/people/claims"
      : flatHref(one.buildingId, one.unitId)
    : "/app/";
  const timeZone = buildings.find((place) => place.id === one?.buildingId)?.timeZone;
  const { route } = useLocation();
  // The person is on the flat's list now.
  useEffect(() => {
    if (one?.isContinued) route(back, true);
  }, [one?.isContinued, back, route]);
  return (
    <Page title={one ? title : t.flat} back={back}>
      <Loaded from={found}>
        {(of) => (
          <>
            <Card>
              <p role="status">
                <StatusBadge of={of.status} /> {!decides && next[of.status]}
              </p>
              <Facts
                of={[
                  [t.flat, <Place key="flat" of={of} isLink={decides} />],
                  [t.relation, relations[of.relation]],
                  [t.email, of.claimant?.email],
                  [t.phone, of.claimant?.phone],
                  [t.askedOn, of.status === "pending" && day(of.createdAt, timeZone)],
                  [t.firstDay, of.from && day(of.from)],
                  [t.lastDay, of.to && day(of.to)],
                  [t.reason, of.reason],
                ]}
              />
              <div class="d-flex flex-wrap gap-2 mt-3">
                {decides ? <Decisions of={of} /> : <Own of={of} />}
              </div>
            </Card>
            {decides && of.status === "pending" && <Known of={of} />}
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Place({ of, isLink }: { of: Residency; isLink: boolean }): VNode {
  const name = `${of.unitName}, ${of.buildingName}`;
  return isLink ? (
    <a href={flatHref(of.buildingId, of.unitId)}>{name}</a>
  ) : (
    <span>{name}</span>
  );
}

function Own({ of }: { of: Residency }): VNode {
  const { route } = useLocation();
  const { choose } = usePerson();
  async function enter(): Promise<void> {
    await arriveIn(of.buildingId);
    route("/app/");
    choose(of.buildingId);
  }
  if (of.status === "pending")
    return (
      <DialogButton
        title={t.withdraw}
        kind="danger"
        onSubmit={() =>
          api.post("/residencies/{id}/end", { path: { id: of.id }, body: {} })
        }
      />
    );
  if (of.status === "upcoming") return <MoveOut of={of} />;
  if (of.status !== "verified")
    return (
      <a class="btn btn-secondary" href="/app/claim">
        {t.find}
      </a>
    );
  return (
    <>
      <ActionButton kind="primary" onClick={enter}>
        {t.enter}
      </ActionButton>
      <MoveOut of={of} />
    </>
  );
}

/** What the manager compares a claim with. */
function Known({ of: { buildingId: id, unitId, unitName } }: { of: Residency }): VNode {
  const found = useApi("/buildings/{id}/people", { path: { id }, query: { unitId } });
  return (
    <>
      <h2 class="h5 mt-4">{t.known({ flat: unitName })}</h2>
      <Loaded from={found}>
        {({ items: [flat] }) =>
          flat?.people.length ? (
            <Rows>
              {flat.people.map((one) => (
                <Row
                  key={one.residencyId ?? one.contactId}
                  title={nameOf(one)}
                  aside={<StatusBadge of={one.status} />}
                >
                  {[stayOf(one), one.email].filter(Boolean).join(" · ")}
                </Row>
              ))}
            </Rows>
          ) : (
            <p class="text-body-secondary">{t.nobody}</p>
          )
        }
      </Loaded>
    </>
  );
}
