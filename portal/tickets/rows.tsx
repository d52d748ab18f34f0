import type { VNode } from "preact";
import type { Start } from "../api/api.ts";
import { ago } from "../language/format.ts";
import { Row, Rows } from "../ui/page.tsx";
import { Status, terms } from "./terms.tsx";

export const TicketRows = ({ of }: { of: Start["tickets"] }): VNode => (
  <Rows>
    {of.map(({ id, number, title, status, updatedAt }) => (
      <Row
        key={id}
        title={title}
        href={`/app/tickets/${id}`}
        aside={<Status of={status} />}
      >
        {terms.numbered({ number })} · {ago(updatedAt)}
      </Row>
    ))}
  </Rows>
);
