/** The desk's filters, which live in the address. */

import { Search } from "lucide-preact";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Input } from "../api/api.ts";
import { useAll } from "../api/hooks.ts";
import { formatPeriod } from "../language/format-period.ts";
import { locale } from "../language/language.ts";
import { parsePeriod, toInstants } from "../language/period.ts";
import { withQuery } from "../shell/address.ts";
import { usePerson } from "../shell/person.ts";
import { categories, priorities, statuses, terms } from "../tickets/terms.tsx";
import { t as ticket } from "../tickets/words.ts";
import { Choice } from "../ui/choice.tsx";
import type { Choices } from "../ui/fields.tsx";
import { common } from "../ui/words.ts";
import { t } from "./words.ts";

type Query = Readonly<Record<string, string | undefined>>;
export type ListParams = NonNullable<Input<"get", "/tickets">["query"]>;

/** Another filter begins at the first page. */
export const addressWith = (query: Query, changes: Query): string =>
  withQuery("/app/desk", { ...query, cursor: "", ...changes });

/** The API refuses values that somebody has made up. */
export function askedBy(query: Query, timeZone: string | undefined): ListParams {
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
  // A resident also replies on deferred and resolved tickets.
  const toDo = replied ? undefined : ["open", "in_progress"];
  const some = status ? status.split(",") : toDo;
  const [created, ended] = [query.created, query.ended]
    .map(parsePeriod)
    .map((period) => period && toInstants(period, timeZone));
  return {
    status: status === "all" ? undefined : some,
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
    sort,
    cursor,
  } as ListParams;
}

export function Filters(): VNode {
  const { query, route } = useLocation();
  const { me, building } = usePerson();
  const staff =
    useAll("/members", { query: { buildingId: building?.id, staff: true } }).data ?? [];
  const others = staff
    .filter(({ userId }) => userId !== me.id)
    .map(({ userId, displayName }) => [userId, displayName] as const);
  // On a phone the choices would push the tickets off the screen.
  const [isExpanded, setExpanded] = useState(
    Boolean(query.priority ?? query.assignee ?? query.category),
  );
  const [text, setText] = useState(query.text ?? "");
  useEffect(() => setText(query.text ?? ""), [query.text]);
  const set = (changes: Query): void => route(addressWith(query, changes));
  const choice = (name: string, label: string, choices: Choices): VNode => (
    <Choice
      label={label}
      choices={choices}
      value={query[name] ?? ""}
      onChange={(value) => set({ [name]: value })}
    />
  );
  const tick = (name: string, label: string): VNode => (
    <label class="form-check mb-0">
      <input
        class="form-check-input"
        type="checkbox"
        checked={Boolean(query[name])}
        onChange={() => set({ [name]: query[name] ? "" : "1" })}
      />
      {label}
    </label>
  );
  const all = ["", common.all] as const;
  return (
    <search class="d-grid gap-2 mb-3" aria-label={t.filters}>
      <div class="d-flex flex-wrap align-items-center column-gap-3 row-gap-2">
        <form
          class="input-group desk-search"
          onSubmit={(event) => {
            event.preventDefault();
            // Whoever looks for a ticket may not know its status.
            set({ text: text.trim(), status: query.status ?? (text.trim() && "all") });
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
        {query.unit && tick("unit", t.onlyPlace)}
        {(["created", "ended"] as const).map((name) => {
          const period = parsePeriod(query[name]);
          return (
            period &&
            tick(name, t.onlyPeriod({ name, period: formatPeriod(period, locale()) }))
          );
        })}
        {tick("replied", terms.replied)}
        {tick("overdue", t.onlyOverdue)}
        <button
          type="button"
          class="btn btn-secondary btn-sm d-md-none"
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          {t.filters}
        </button>
      </div>
      <div class={`desk-filters ${isExpanded ? "" : "d-none d-md-grid"}`}>
        {choice("status", ticket.status, [
          ["", t.toDo],
          ...Object.entries(statuses),
          ["resolved,closed", t.resolvedOrClosed],
          ["all", common.all],
        ])}
        {choice("assignee", ticket.assignee, [
          all,
          [me.id, t.me],
          ["none", ticket.nobody],
          ...others,
        ])}
        {choice("priority", ticket.priority, [all, ...Object.entries(priorities)])}
        {choice("category", ticket.category, [all, ...Object.entries(categories)])}
        {choice("sort", t.sort, [
          ["", t.newest],
          ["due", ticket.due],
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
