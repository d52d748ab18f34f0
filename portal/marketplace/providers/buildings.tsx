/** The buildings that a provider applies to. They can't read them before they are admitted, but can search for them. */
import { useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type Building } from "../../api/api.ts";
import { useAction } from "../../api/hooks.ts";
import { usePerson } from "../../shell/person.ts";
import { Spinner } from "../../ui/button.tsx";
import { CheckField } from "../../ui/fields.tsx";
import { ErrorAlert, InputError } from "../../ui/problem.tsx";
import { dotted } from "../parts.tsx";
import { t } from "./words.ts";

type Named = Pick<Building, "id" | "name" | "address">;

const MOST_IDS = 20;
const FEWEST_LETTERS = 3;

async function findAll(ids: readonly string[]): Promise<Named[]> {
  if (ids.length === 0) return [];
  const { items } = await api.get("/buildings/search", {
    query: { ids: ids.slice(0, MOST_IDS) },
  });
  return [...items, ...(await findAll(ids.slice(MOST_IDS)))];
}

export function useBuildingNames(ids: readonly string[]): Named[] {
  const { buildings } = usePerson();
  const foreign = ids.filter((id) => !buildings.some((one) => one.id === id));
  // Read once, because the search allows few requests a minute.
  const { data = [], isPending } = useQuery({
    queryKey: ["building names", foreign],
    queryFn: () => findAll(foreign),
    staleTime: "static",
  });
  const known = [...buildings, ...data];
  return ids.map(
    (id) =>
      known.find((one) => one.id === id) ?? {
        id,
        name: isPending ? "…" : t.unlisted,
        address: "",
      },
  );
}

/** Boxes named `buildingIds`: the chosen buildings, the reader's own, and whatever a search adds. */
export function BuildingChoice({ chosen }: { chosen: readonly string[] }): VNode {
  const { buildings } = usePerson();
  const [q, setQ] = useState("");
  const [found, setFound] = useState<Named[]>([]);
  const { run, isBusy, error } = useAction();
  const all = new Map(
    [...useBuildingNames(chosen), ...buildings, ...found].map((one) => [one.id, one]),
  );
  const search = (): Promise<boolean> =>
    run(async () => {
      if (q.trim().length < FEWEST_LETTERS) throw new InputError(t.tooShort);
      const { items } = await api.get("/buildings/search", { query: { q: q.trim() } });
      if (items.length === 0) throw new InputError(t.notFound);
      setFound([...found, ...items]);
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
        {[...all.values()].map(({ id, name, address }) => (
          <CheckField
            key={id}
            name="buildingIds"
            value={id}
            label={dotted(name, address)}
            initial={chosen.includes(id)}
          />
        ))}
      </div>
    </fieldset>
  );
}
