import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Household } from "../api/api.ts";
import { useApi, useList } from "../api/hooks.ts";
import { useBuilding } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import type { Values } from "../ui/form.tsx";
import { Empty, Listed, Loaded } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { explain } from "./explain.ts";
import { Joining } from "./joining.tsx";
import {
  FlatFields,
  flatHref,
  floorOf,
  nameOf,
  PeoplePage,
  StatusBadge,
} from "./parts.tsx";
import { t } from "./words.ts";

/** A search is sent after this pause in typing. */
const TYPING_MS = 300;

export default function Flats(): VNode {
  const { route } = useLocation();
  const { id } = useBuilding();
  async function add(values: Values): Promise<void> {
    const body = { name: values.text("name"), floor: floorOf(values) };
    const unit = await api.post("/buildings/{id}/units", { path: { id }, body });
    route(flatHref(id, unit.id));
  }
  const actions = (
    <>
      <a class="btn btn-secondary" href="/app/people/import">
        {t.import}
      </a>
      <DialogButton title={t.addFlat} draft="flat" onSubmit={add} explain={explain}>
        <FlatFields />
      </DialogButton>
    </>
  );
  return (
    <PeoplePage actions={actions}>
      <Waiting buildingId={id} />
      <Overview id={id} />
    </PeoplePage>
  );
}

function Waiting({ buildingId }: { buildingId: string }): VNode | null {
  const { data } = useApi("/residencies", { query: { buildingId, status: "pending" } });
  if (!data?.items.length) return null;
  return (
    <a class="alert alert-warning d-block" href="/app/people/claims">
      {t.waiting({ count: `${data.items.length}${data.nextCursor ? "+" : ""}` })}
    </a>
  );
}

function Overview({ id }: { id: string }): VNode {
  const q = useLocation().query.q || undefined;
  // Apart from the list, so that it stays while a search is loading.
  const whole = useApi("/buildings/{id}/people", { path: { id }, query: { limit: 1 } });
  const flats = useList("/buildings/{id}/people", {
    path: { id },
    query: { q, limit: 50 },
  });
  return (
    <Loaded from={whole}>
      {({ totals }) =>
        totals.units === 0 ? (
          <Empty>{t.noFlats}</Empty>
        ) : (
          <>
            <Joining buildingId={id} totals={totals} />
            <Search initial={q} />
            <Listed from={flats} empty={t.nothingFound}>
              {(some) => (
                <Rows>
                  {some.map((flat) => (
                    <FlatRow key={flat.unitId} of={flat} buildingId={id} />
                  ))}
                </Rows>
              )}
            </Listed>
          </>
        )
      }
    </Loaded>
  );
}

function Search({ initial }: { initial: string | undefined }): VNode {
  const { route } = useLocation();
  const timer = useRef<number>(undefined);
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => () => clearTimeout(timer.current), []);
  // The address also changes without typing, by the menu or the browser's history.
  useEffect(() => {
    if (field.current && field.current !== document.activeElement)
      field.current.value = initial ?? "";
  }, [initial]);
  function seek(q: string): void {
    clearTimeout(timer.current);
    const href = `/app/people${q ? `?${new URLSearchParams({ q })}` : ""}`;
    timer.current = setTimeout(() => route(href, true), TYPING_MS);
  }
  return (
    <input
      ref={field}
      class="form-control mb-3"
      type="search"
      aria-label={t.search}
      placeholder={t.search}
      maxLength={80}
      onInput={({ currentTarget }) => seek(currentTarget.value.trim())}
    />
  );
}

const FlatRow = ({ of, buildingId }: { of: Household; buildingId: string }): VNode => (
  <Row title={of.unitName} href={flatHref(buildingId, of.unitId)}>
    {of.people.length === 0 && t.nobody}
    <div class="d-flex flex-wrap column-gap-4 row-gap-1">
      {of.people.map((person) => (
        <span key={person.residencyId ?? person.contactId}>
          {nameOf(person)} <StatusBadge of={person.status} />
        </span>
      ))}
    </div>
  </Row>
);
