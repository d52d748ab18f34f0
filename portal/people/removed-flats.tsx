import type { VNode } from "preact";
import { useList } from "../api/hooks.ts";
import { formatDay } from "../language/format.ts";
import { useBuilding } from "../shell/person.ts";
import { PagedList } from "../ui/loaded.tsx";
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
      <PagedList query={flats} empty={t.noneRemoved}>
        {(items) => (
          <Rows>
            {items.map((flat) => (
              <Row key={flat.id} title={flat.name} href={flatHref(id, flat.id)}>
                {flat.retiredAt &&
                  t.removedOn({ day: formatDay(flat.retiredAt, timeZone) })}
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
    </Page>
  );
}
