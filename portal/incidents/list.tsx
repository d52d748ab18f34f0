import type { VNode } from "preact";
import { useList } from "../api/hooks.ts";
import { moment } from "../language/format.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { Status } from "../tickets/terms.tsx";
import { Listed } from "../ui/loaded.tsx";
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
      <Listed
        from={useList("/buildings/{id}/incidents", { path: { id } })}
        empty={t.none}
      >
        {(all) => (
          <Rows>
            {all.map((one) => (
              <Row
                key={one.id}
                title={one.title}
                href={`/app/incidents/${one.id}`}
                aside={<Status of={one.status} />}
              >
                {moment(one.createdAt, timeZone)}
              </Row>
            ))}
          </Rows>
        )}
      </Listed>
    </Page>
  );
}
