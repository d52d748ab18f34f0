import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { ago } from "../language/format.ts";
import { Row, Rows } from "../ui/page.tsx";
import { TicketCover } from "./cover.tsx";
import { Status, terms } from "./terms.tsx";

type Listed = Pick<Ticket, "id" | "number" | "title" | "status" | "updatedAt"> &
  Partial<Pick<Ticket, "category" | "coverUrl">>;

export const TicketRows = ({ of }: { of: readonly Listed[] }): VNode => (
  <Rows>
    {of.map(({ id, number, title, status, updatedAt, ...looks }) => (
      <Row
        key={id}
        title={title}
        href={`/app/tickets/${id}`}
        picture={<TicketCover of={looks} />}
      >
        <span class="d-flex flex-wrap align-items-center column-gap-2">
          <Status of={status} /> {terms.numbered({ number })} · {ago(updatedAt)}
        </span>
      </Row>
    ))}
  </Rows>
);
