/**
 * Finds the buildings in which a provider applies to work. A provider may not read a building before being admitted to
 * it, so the names come from the building search.
 */
import { useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type Building } from "../../api/api.ts";
import { useAction } from "../../api/hooks.ts";
import { usePerson } from "../../shell/person.ts";
import { Spinner } from "../../ui/button.tsx";
import { CheckField } from "../../ui/fields.tsx";
import { ErrorAlert, InputError } from "../../ui/problem.tsx";
import { joinWithDots } from "../parts.tsx";
import { t } from "./words.ts";

type BuildingLabel = Pick<Building, "id" | "name" | "address">;

const MAX_IDS_PER_REQUEST = 20;
const MIN_SEARCH_LENGTH = 3;

async function findBuildings(ids: readonly string[]): Promise<BuildingLabel[]> {
  if (ids.length === 0) return [];
  const { items } = await api.get("/buildings/search", {
    query: { ids: ids.slice(0, MAX_IDS_PER_REQUEST) },
  });
  return [...items, ...(await findBuildings(ids.slice(MAX_IDS_PER_REQUEST)))];
}

export function useBuildingNames(ids: readonly string[]): BuildingLabel[] {
  const { buildings } = usePerson();
  const unknownIds = ids.filter(
    (id) => !buildings.some((building) => building.id === id),
  );
  // The names are loaded once and never refreshed, because the search allows only a few requests a minute.
  const { data = [], isPending } = useQuery({
    queryKey: ["building names", unknownIds],
    queryFn: () => findBuildings(unknownIds),
    staleTime: "static",
  });
  const knownBuildings = [...buildings, ...data];
  return ids.map(
    (id) =>
      knownBuildings.find((building) => building.id === id) ?? {
        id,
        name: isPending ? "…" : t.unlisted,
        address: "",
      },
  );
}

/**
 * Checkboxes for the form field `buildingIds`. They offer the selected buildings, the user's own buildings, and any
 * search results.
 */
export function BuildingChoice({
  selectedIds,
}: {
  selectedIds: readonly string[];
}): VNode {
  const { buildings } = usePerson();
  const [q, setQ] = useState("");
  const [searchResults, setSearchResults] = useState<BuildingLabel[]>([]);
  const { run, isBusy, error } = useAction();
  const buildingsById = new Map(
    [...useBuildingNames(selectedIds), ...buildings, ...searchResults].map((building) => [
      building.id,
      building,
    ]),
  );
  const search = (): Promise<boolean> =>
    run(async () => {
      if (q.trim().length < MIN_SEARCH_LENGTH) throw new InputError(t.tooShort);
      const { items } = await api.get("/buildings/search", { query: { q: q.trim() } });
      if (items.length === 0) throw new InputError(t.notFound);
      setSearchResults([...searchResults, ...items]);
    });
  return (
    <fieldset class="mb-3">
      <legend class="h5">{t.whereToWork}</legend>
      <div class="input-group mb-2">
        <input
          class="form-control"
          type="search"
          aria-label={t.nameOrAddress}
          placeholder={t.nameOrAddress}
          maxLength={100}
          value={q}
          onInput={({ currentTarget }) => setQ(currentTarget.value)}
          onKeyDown={(event) => {
            if (event.key !== "Enter") return;
            event.preventDefault();
            void search();
          }}
        />
        <button type="button" class="btn btn-secondary" onClick={search}>
          {isBusy && <Spinner />}
          {t.search}
        </button>
      </div>
      <ErrorAlert error={error} />
      <div aria-live="polite">
        {[...buildingsById.values()].map(({ id, name, address }) => (
          <CheckField
            key={id}
            name="buildingIds"
            value={id}
            label={joinWithDots(name, address)}
            initial={selectedIds.includes(id)}
          />
        ))}
      </div>
    </fieldset>
  );
}
