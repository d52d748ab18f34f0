import type { VNode } from "preact";
import { useList } from "../api/hooks.ts";
import { formatDateTime } from "../language/format.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { StatusBadge } from "../tickets/terms.tsx";
import { PagedList } from "../ui/loaded.tsx";
import { Page, Row, Rows } from "../ui/page.tsx";
import { DeclareIncident } from "./declare.tsx";
import { t } from "./words.ts";

export default function Incidents(): VNode {
  const { id, timeZone } = useBuilding();
  const { isStaff } = usePerson();
  return (
    <Page
      title={t.incidents}
      back={isStaff ? "/app/desk" : "/app/"}
      actions={isStaff && <DeclareIncident buildingId={id} />}
    >
      <PagedList
        query={useList("/buildings/{id}/incidents", { path: { id } })}
        empty={t.none}
      >
        {(incidents) => (
          <Rows>
            {incidents.map((incident) => (
              <Row
                key={incident.id}
                title={incident.title}
                href={`/app/incidents/${incident.id}`}
                aside={<StatusBadge status={incident.status} />}
              >
                {formatDateTime(incident.createdAt, timeZone)}
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
    </Page>
  );
}
