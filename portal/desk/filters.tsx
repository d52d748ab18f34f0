/** The filters of the ticket desk. Their values are stored in the URL's query. */

import { Search } from "lucide-preact";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Input } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { formatPeriod } from "../language/format-period.ts";
import { dateLocale } from "../language/language.ts";
import { parsePeriod, toInstants } from "../language/period.ts";
import { withQuery } from "../shell/address.ts";
import { usePerson } from "../shell/person.ts";
import { categories, priorities, statuses, terms } from "../tickets/terms.tsx";
import { t as ticket } from "../tickets/words.ts";
import { ControlledSelect } from "../ui/choice.tsx";
import type { Choices } from "../ui/fields.tsx";
import { common } from "../ui/words.ts";
import { t } from "./words.ts";

type Query = Readonly<Record<string, string | undefined>>;
export type ListParams = NonNullable<Input<"get", "/tickets">["query"]>;

const FILTER_NAMES = [
  "status",
  "priority",
  "category",
  "assignee",
  "unit",
  "overdue",
  "replied",
  "created",
  "ended",
];

/**
 * Returns the desk's URL with changed parameters. The cursor is cleared unless `changes` sets it, so that a new filter
 * starts at the first page.
 */
export const buildDeskUrl = (query: Query, changes: Query): string =>
  withQuery("/app/desk", { ...query, cursor: "", ...changes });

/**
 * Converts the URL's query to the parameters of `GET /tickets`. Most values aren't validated here, because the API
 * rejects invalid ones.
 */
export function toListParams(query: Query, timeZone: string | undefined): ListParams {
  const {
    status,
    priority,
    category,
    assignee,
    unit,
    overdue,
    replied,
    text,
    sort,
    cursor,
  } = query;
  // The "replied" filter covers all statuses by default, because residents also reply on deferred and resolved tickets.
  const defaultStatuses = replied ? undefined : ["open", "in_progress"];
  const statusList = status ? status.split(",") : defaultStatuses;
  const [created, ended] = [query.created, query.ended]
    .map(parsePeriod)
    .map((period) => period && toInstants(period, timeZone));
  return {
    status: status === "all" ? undefined : statusList,
    priority: priority && [priority],
    category: category && [category],
    assigneeId: assignee,
    unitId: unit,
    overdue: overdue ? true : undefined,
    awaitsReply: replied ? true : undefined,
    createdFrom: created?.from,
    createdTo: created?.to,
    endedFrom: ended?.from,
    endedTo: ended?.to,
    text,
    // The API has no order by visit. The desk puts the visits first, and the other tickets follow by deadline.
    sort: sort === "visit" ? "due" : sort,
    cursor,
  } as ListParams;
}

export function Filters(): VNode {
  const { query, route } = useLocation();
  const { me, building } = usePerson();
  const scope = query.everywhere
    ? { everywhere: true }
    : { buildingId: building?.id, staff: true };
  const staff = useAllPages("/members", { query: scope }).data ?? [];
  const colleagues = staff
    .filter(({ userId }) => userId !== me.id)
    .map(({ userId, displayName }) => [userId, displayName] as const);
  // On a phone, the filters are collapsed at first, because they would push the tickets off the screen. Their button
  // shows how many are in use.
  const [isExpanded, setExpanded] = useState(false);
  const activeCount = FILTER_NAMES.filter((name) => query[name]).length;
  const [text, setText] = useState(query.text ?? "");
  useEffect(() => setText(query.text ?? ""), [query.text]);
  const applyFilters = (changes: Query): void => route(buildDeskUrl(query, changes));
  const renderSelect = (name: string, label: string, choices: Choices): VNode => (
    <ControlledSelect
      label={label}
      choices={choices}
      value={query[name] ?? ""}
      onChange={(value) => applyFilters({ [name]: value })}
    />
  );
  const renderCheckbox = (name: string, label: string): VNode => (
    <label class="form-check mb-0">
      <input
        class="form-check-input"
        type="checkbox"
        checked={Boolean(query[name])}
        onChange={() => applyFilters({ [name]: query[name] ? "" : "1" })}
      />
      {label}
    </label>
  );
  const allOption = ["", common.all] as const;
  return (
    <search class="d-grid gap-2 mb-3" aria-label={t.filters}>
      <div class="d-flex flex-wrap align-items-center gap-2 column-gap-md-3">
        <form
          class="input-group desk-search"
          onSubmit={(event) => {
            event.preventDefault();
            // A text search covers all statuses unless one is chosen, because the user may not know the ticket's
            // status.
            applyFilters({
              text: text.trim(),
              status: query.status ?? (text.trim() && "all"),
            });
          }}
        >
          <input
            class="form-control"
            type="search"
            maxLength={200}
            aria-label={t.search}
            placeholder={t.search}
            value={text}
            onInput={({ currentTarget }) => setText(currentTarget.value)}
          />
          <button type="submit" class="btn btn-secondary" aria-label={t.find}>
            <Search aria-hidden="true" />
          </button>
        </form>
        <button
          type="button"
          class={`btn btn-secondary d-md-none ${activeCount > 0 ? "active" : ""}`}
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          {t.filters}
          {activeCount > 0 && ` (${activeCount})`}
        </button>
        <div
          class={`desk-checks flex-wrap column-gap-3 row-gap-2 ${isExpanded ? "d-flex" : "d-none d-md-flex"}`}
        >
          {query.unit && renderCheckbox("unit", t.onlyPlace)}
          {(["created", "ended"] as const).map((name) => {
            const period = parsePeriod(query[name]);
            return (
              period &&
              renderCheckbox(
                name,
                t.onlyPeriod({ name, period: formatPeriod(period, dateLocale()) }),
              )
            );
          })}
          {renderCheckbox("replied", terms.replied)}
          {renderCheckbox("overdue", t.onlyOverdue)}
        </div>
      </div>
      <div class={`desk-filters ${isExpanded ? "" : "d-none d-md-grid"}`}>
        {renderSelect("status", ticket.status, [
          ["", t.toDo],
          ...Object.entries(statuses),
          ["resolved,closed", t.resolvedOrClosed],
          ["all", common.all],
        ])}
        {renderSelect("assignee", ticket.assignee, [
          allOption,
          [me.id, t.me],
          ["none", ticket.nobody],
          ...colleagues,
        ])}
        {renderSelect("priority", ticket.priority, [
          allOption,
          ...Object.entries(priorities),
        ])}
        {renderSelect("category", ticket.category, [
          allOption,
          ...Object.entries(categories),
        ])}
        {renderSelect("sort", t.sort, [
          ["", t.newest],
          ["due", ticket.due],
          ["visit", t.byVisit],
          ["-priority", ticket.priority],
          ["-updated", t.changed],
          ...(["created", "-created", "-due", "priority"].includes(query.sort ?? "")
            ? [[query.sort ?? "", t.byColumn] as const]
            : []),
        ])}
      </div>
    </search>
  );
}
