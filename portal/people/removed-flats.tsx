import type { VNode } from "preact";
import { useList } from "../api/hooks.ts";
import { day } from "../language/format.ts";
import { useBuilding } from "../shell/person.ts";
import { Listed } from "../ui/loaded.tsx";
import { Page, Row, Rows } from "../ui/page.tsx";
import { flatHref } from "./parts.tsx";
import { t } from "./words.ts";

export default function RemovedFlats(): VNode {
  const { id, timeZone } = useBuilding();
  const flats = useList("/buildings/{id}/units", {
    path: { id },
    query: { retired: true },
  });
  return (
    <Page title={t.removedFlats} back="/app/people">
      <Listed from={flats} empty={t.noneRemoved}>
        {(all) => (
          <Rows>
            {all.map((flat) => (
              <Row key={flat.id} title={flat.name} href={flatHref(id, flat.id)}>
                {flat.retiredAt && t.removedOn({ day: day(flat.retiredAt, timeZone) })}
              </Row>
            ))}
          </Rows>
        )}
      </Listed>
    </Page>
  );
}
