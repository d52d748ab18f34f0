import type { VNode } from "preact";
import type { Start } from "../api/api.ts";
import { DangerMark } from "../danger/mark.tsx";
import { inBuilding } from "../shell/address.ts";
import { Row, Rows } from "../ui/page.tsx";
import { Section } from "./section.tsx";
import { t } from "./words.ts";

export const Dangers = ({ tickets }: { tickets: Start["dangers"] }): VNode => (
  <Section title={t.dangers}>
    <Rows>
      {tickets.map(({ id, title, buildingId, buildingName, unitName, danger }) => (
        <Row key={id} title={title} href={inBuilding(buildingId, `/app/tickets/${id}`)}>
          <DangerMark danger={danger} />
          {unitName}, {buildingName}
        </Row>
      ))}
    </Rows>
  </Section>
);
