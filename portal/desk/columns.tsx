import type { Ticket } from "../api/api.ts";
import { DeniedDangerNote } from "../danger/advice.tsx";
import { DangerMark } from "../danger/mark.tsx";
import { t as danger } from "../danger/words.ts";
import type { Column } from "../data-table/data-table.tsx";
import { toWallClock } from "../marketplace/wall-clock.ts";
import { RelativeTime } from "../print/print.tsx";
import { inBuilding } from "../shell/address.ts";
import { TicketCover } from "../tickets/cover.tsx";
import { PlaceLink, ReporterLink } from "../tickets/links.tsx";
import { VisitMark } from "../tickets/rows.tsx";
import {
  categories,
  describeDuplicate,
  isOverdue,
  isRunning,
  PriorityBadge,
  priorities,
  ReplyMark,
  StatusBadge,
  statuses,
  terms,
} from "../tickets/terms.tsx";
import { t as ticket } from "../tickets/words.ts";
import { Badge } from "../ui/page.tsx";
import { t } from "./words.ts";

const timeColumn = (
  id: string,
  header: string,
  getTime: (row: Ticket) => string,
): Column<Ticket> => ({
  id,
  header,
  value: (row) => getTime(row) && toWallClock(getTime(row), undefined).replace("T", " "),
  cell: (row) => (
    <span
      class={`desk-time ${id === "due" && isOverdue(row) ? "text-danger-emphasis fw-semibold" : ""}`}
    >
      {getTime(row) &&
        (id === "due" && row.danger ? danger.atOnce : <RelativeTime at={getTime(row)} />)}
    </span>
  ),
  wideOnly: true,
});

function dueColumn(): Column<Ticket> {
  const column = timeColumn("due", ticket.due, (row) =>
    isRunning(row) ? row.dueAt : "",
  );
  return {
    ...column,
    value: (row) => (row.danger && isRunning(row) ? danger.atOnce : column.value(row)),
  };
}

export const listColumns = (showsBuilding: boolean): Column<Ticket>[] => [
  {
    id: "number",
    header: t.number,
    value: ({ number }) => String(number),
    numeric: true,
    wideOnly: true,
  },
  {
    id: "title",
    header: t.ticket,
    value: ({ title }) => title,
    cell: (row) => (
      <div class="d-flex align-items-center gap-2">
        <TicketCover ticket={row} class="cover-sm" />
        <div class="desk-title text-break">
          <DangerMark danger={row.danger} />
          <a
            class="fw-semibold"
            href={inBuilding(row.buildingId, `/app/tickets/${row.id}`)}
          >
            {row.title}
          </a>
          <div class="d-flex align-items-center gap-1 d-md-none text-body-secondary">
            <StatusBadge status={row.status} />
            {row.priority !== "normal" && <PriorityBadge priority={row.priority} />}
            {isOverdue(row) && <Badge tone="danger">{ticket.overdue}</Badge>}
            <span class="text-truncate">
              {terms.numbered({ number: row.number })}
              {row.duplicates?.[0] && ` +${row.duplicates.length}`} ·{" "}
              {showsBuilding ? `${row.unitName}, ${row.buildingName}` : row.unitName}
            </span>
          </div>
          <div class="d-flex flex-wrap align-items-baseline column-gap-1 small">
            {row.awaitsReply && <ReplyMark />}
            <VisitMark ticket={row} />
          </div>
          {row.description !== row.title && (
            <div class="d-none d-print-block">{row.description}</div>
          )}
          {!row.danger && <DeniedDangerNote ticket={row} />}
          {row.duplicates?.map((duplicate) => (
            <div key={duplicate.id} class="desk-duplicate small text-body-secondary">
              + {describeDuplicate(duplicate)}
              <span class="d-none d-print-inline">: {duplicate.title}</span>
            </div>
          ))}
        </div>
      </div>
    ),
  },
  {
    id: "building",
    header: t.building,
    value: ({ buildingName }) => buildingName,
    widestOnly: true,
    exportOnly: !showsBuilding,
  },
  {
    id: "category",
    header: ticket.category,
    value: ({ category }) => categories[category],
    exportOnly: true,
  },
  {
    id: "place",
    header: ticket.place,
    value: ({ unitName }) => unitName,
    cell: (row) => (
      <>
        <PlaceLink ticket={row} />
        {showsBuilding && (
          <div class="unless-widest small text-break">{row.buildingName}</div>
        )}
      </>
    ),
    wideOnly: true,
  },
  {
    id: "reporter",
    header: ticket.reporter,
    value: ({ caller, reporterName }) => caller?.name ?? reporterName,
    cell: (row) => (
      <>
        <ReporterLink ticket={row} />
        <div class="d-none d-print-block text-nowrap">{row.caller?.phone}</div>
      </>
    ),
    laptopOnly: true,
  },
  {
    id: "status",
    header: ticket.status,
    value: ({ status }) => statuses[status],
    cell: ({ status }) => <StatusBadge status={status} />,
    wideOnly: true,
  },
  {
    id: "priority",
    header: ticket.priority,
    value: ({ priority }) => priorities[priority],
    cell: ({ priority }) => <PriorityBadge priority={priority} />,
    wideOnly: true,
  },
  {
    id: "assignee",
    header: ticket.assignee,
    value: ({ assigneeName, teamName }) => assigneeName ?? teamName,
    cell: ({ buildingId, assigneeId, assigneeName, teamName }) =>
      assigneeId ? (
        <a href={inBuilding(buildingId, `/app/desk?assignee=${assigneeId}`)}>
          {assigneeName}
        </a>
      ) : (
        (teamName ?? "–")
      ),
    wideOnly: true,
  },
  {
    ...timeColumn("created", ticket.reported, ({ createdAt }) => createdAt),
    laptopOnly: true,
  },
  dueColumn(),
  {
    ...timeColumn("visit", t.visitTime, ({ visitAt }) => visitAt ?? ""),
    exportOnly: true,
  },
  {
    id: "description",
    header: ticket.details,
    value: ({ description }) => description,
    exportOnly: true,
  },
  {
    id: "resolution",
    header: ticket.resolution,
    value: ({ resolution }) => resolution,
    exportOnly: true,
  },
  {
    id: "duplicates",
    header: ticket.duplicates,
    value: ({ duplicates }) =>
      duplicates
        ?.map((duplicate) => `${describeDuplicate(duplicate)}: ${duplicate.title}`)
        .join("\n"),
    exportOnly: true,
  },
  {
    id: "danger",
    header: t.danger,
    value: (row) => row.danger?.name ?? null,
    exportOnly: true,
  },
];
