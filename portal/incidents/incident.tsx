/** The view of one incident, for the staff and for the residents whom it affects. */

import type { VNode } from "preact";
import { api, type Incident } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { formatDateTime } from "../language/format.ts";
import { useBuildingById } from "../marketplace/hooks.ts";
import { MarkAsRead } from "../notifications/mark-as-read.ts";
import { usePerson, worksIn } from "../shell/person.ts";
import { DangerList, readDangerIds } from "../tickets/danger-list.tsx";
import { TicketRows } from "../tickets/rows.tsx";
import { StatusBadge } from "../tickets/terms.tsx";
import { t as ticket, explain as ticketErrors } from "../tickets/words.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import { EmptyState, WhenLoaded } from "../ui/loaded.tsx";
import { Card, FactList, Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { IncidentFields, readIncident } from "./fields.tsx";
import { explain, t } from "./words.ts";

export default function IncidentView({ id }: { id: string }): VNode {
  return (
    <WhenLoaded query={useApi("/incidents/{id}", { path: { id } })}>
      {(incident) => <IncidentDetails incident={incident} />}
    </WhenLoaded>
  );
}

/** Returns a text such as "2 flats: A 2, A 10". */
function describeFlats({ unitIds, unitNames = [] }: Incident): string {
  const names = unitNames.toSorted((a, b) =>
    a.localeCompare(b, undefined, { numeric: true }),
  );
  return [t.flats({ count: unitIds.length }), names.join(", ")]
    .filter(Boolean)
    .join(": ");
}

function IncidentDetails({ incident }: { incident: Incident }): VNode {
  const isStaff = worksIn(usePerson().me, incident.buildingId);
  const zone = useBuildingById(incident.buildingId)?.timeZone;
  const isOpen = incident.status === "open";
  return (
    <Page
      title={incident.title}
      back={isStaff ? "/app/incidents" : "/app/"}
      actions={isStaff && isOpen && <StaffButtons incident={incident} zone={zone} />}
    >
      <Card>
        <MarkAsRead type="incident" ids={[incident.id]} />
        <p class="prose">{incident.text}</p>
        <FactList
          facts={[
            [ticket.status, <StatusBadge key="status" status={incident.status} />],
            [t.affected, describeFlats(incident)],
            [ticket.reported, formatDateTime(incident.createdAt, zone)],
            [
              t.expectedEnd,
              isOpen &&
                incident.expectedEndAt &&
                formatDateTime(incident.expectedEndAt, zone),
            ],
            [ticket.resolution, incident.resolution],
          ]}
        />
      </Card>
      {isStaff && <LinkedTickets id={incident.id} isOpen={isOpen} />}
    </Page>
  );
}

function StaffButtons({
  incident,
  zone,
}: {
  incident: Incident;
  zone: string | undefined;
}): VNode {
  const path = { id: incident.id };
  const linkedTickets = useApi("/incidents/{id}/tickets", { path }).data?.items ?? [];
  return (
    <>
      <DialogButton
        title={common.edit}
        submit={common.save}
        isEditing
        explain={explain}
        onSubmit={(values) =>
          patchChanges("/incidents/{id}", {
            stored: incident,
            path,
            body: readIncident(values, zone),
          })
        }
      >
        <IncidentFields
          buildingId={incident.buildingId}
          incident={incident}
          zone={zone}
        />
      </DialogButton>
      <DialogButton
        title={ticket.resolve}
        openerKind="primary"
        draft={`incident/${incident.id}`}
        explain={{ ...explain, DANGER_UNCONFIRMED: ticketErrors.DANGER_UNCONFIRMED }}
        onSubmit={(values) =>
          api.post("/incidents/{id}/resolve", {
            path,
            body: {
              resolution: values.text("resolution"),
              dangerIds: readDangerIds(values),
            },
          })
        }
      >
        <DangerList tickets={linkedTickets} />
        <TextArea
          name="resolution"
          label={ticket.resolution}
          help={t.resolveHelp}
          rows={3}
          maxLength={1_000}
        />
      </DialogButton>
    </>
  );
}

const LinkedTickets = ({ id, isOpen }: { id: string; isOpen: boolean }): VNode => (
  <WhenLoaded query={useApi("/incidents/{id}/tickets", { path: { id } })}>
    {({ items }) =>
      items.length > 0 ? (
        <>
          <h2 class="h5">{t.tickets}</h2>
          <TicketRows tickets={items} />
        </>
      ) : (
        isOpen && (
          <EmptyState>
            <a href="/app/desk">{t.linkAtDesk}</a>
          </EmptyState>
        )
      )
    }
  </WhenLoaded>
);
