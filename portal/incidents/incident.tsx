/** One incident, for staff and for the residents whom it affects. */
import type { VNode } from "preact";
import { api, type Incident } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { moment } from "../language/format.ts";
import { usePlace } from "../marketplace/hooks.ts";
import { usePerson, worksIn } from "../shell/person.ts";
import { TicketRows } from "../tickets/rows.tsx";
import { Status } from "../tickets/terms.tsx";
import { t as ticket } from "../tickets/words.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import { Empty, Loaded } from "../ui/loaded.tsx";
import { Card, Facts, Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { IncidentFields, readIncident } from "./fields.tsx";
import { explain, t } from "./words.ts";

export default function IncidentView({ id }: { id: string }): VNode {
  return (
    <Loaded from={useApi("/incidents/{id}", { path: { id } })}>
      {(found) => <Details of={found} />}
    </Loaded>
  );
}

function Details({ of }: { of: Incident }): VNode {
  const isStaff = worksIn(usePerson().me, of.buildingId);
  const zone = usePlace(of.buildingId)?.timeZone;
  const isOpen = of.status === "open";
  return (
    <Page
      title={of.title}
      back={isStaff ? "/app/incidents" : "/app/"}
      actions={isStaff && isOpen && <Steps of={of} zone={zone} />}
    >
      <Card>
        <p class="prose">{of.text}</p>
        <Facts
          of={[
            [ticket.status, <Status key="status" of={of.status} />],
            [t.affected, t.flats({ count: of.unitIds.length })],
            [ticket.reported, moment(of.createdAt, zone)],
            [t.expectedEnd, isOpen && of.expectedEndAt && moment(of.expectedEndAt, zone)],
            [ticket.resolution, of.resolution],
          ]}
        />
      </Card>
      {isStaff && <Tickets id={of.id} isOpen={isOpen} />}
    </Page>
  );
}

function Steps({ of, zone }: { of: Incident; zone: string | undefined }): VNode {
  const path = { id: of.id };
  return (
    <>
      <DialogButton
        title={common.edit}
        submit={common.save}
        isEditing
        explain={explain}
        onSubmit={(values) =>
          patchChanges("/incidents/{id}", {
            stored: of,
            path,
            body: readIncident(values, zone),
          })
        }
      >
        <IncidentFields of={of} zone={zone} />
      </DialogButton>
      <DialogButton
        title={ticket.resolve}
        opener="primary"
        draft={`incident/${of.id}`}
        explain={explain}
        onSubmit={({ text }) =>
          api.post("/incidents/{id}/resolve", {
            path,
            body: { resolution: text("resolution") },
          })
        }
      >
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

const Tickets = ({ id, isOpen }: { id: string; isOpen: boolean }): VNode => (
  <Loaded from={useApi("/incidents/{id}/tickets", { path: { id } })}>
    {({ items }) =>
      items.length > 0 ? (
        <>
          <h2 class="h5">{t.tickets}</h2>
          <TicketRows of={items} />
        </>
      ) : (
        isOpen && (
          <Empty>
            <a href="/app/desk">{t.linkAtDesk}</a>
          </Empty>
        )
      )
    }
  </Loaded>
);
