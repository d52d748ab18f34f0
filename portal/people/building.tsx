import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Building } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { isAdmin, manages, usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Check } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Card, Facts, Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { BuildingFields } from "./building-fields.tsx";
import { CommonAreas } from "./common-areas.tsx";
import { OwnFlats } from "./own-flats.tsx";
import { RemoveBuilding } from "./removal.tsx";
import { CorrectTimeZone } from "./time-zone.tsx";
import { t } from "./words.ts";

/** Without `id`, the chosen building. */
export default function OneBuilding({ id }: { id?: string }): VNode {
  const { route } = useLocation();
  const { me, building, buildings, choose, isResident } = usePerson();
  const isTheirs = buildings.some((one) => one.id === id);
  // The address loses its id, or it would undo every later choice of another building.
  useEffect(() => {
    if (!id || !isTheirs) return;
    route("/app/buildings", true);
    choose(id);
  }, [id, isTheirs]);
  const found = useApi("/buildings/{id}", { path: { id: id ?? building?.id ?? "" } });
  const one = found.data;
  const mayChange = one && !one.retiredAt && manages(me, one.id);
  return (
    <Page title={one?.name ?? t.building} actions={mayChange && <Change of={one} />}>
      <Loaded from={found}>
        {({ address, contact, findable, timeZone }) => (
          <Card>
            <Facts
              of={[
                [t.address, address],
                [t.contact, contact ?? t.noContact],
                [t.timeZone, mayChange && timeZone],
                [t.searchable, mayChange && (findable ? t.yes : t.no)],
              ]}
            />
          </Card>
        )}
      </Loaded>
      {mayChange && <CommonAreas id={one.id} />}
      {mayChange && (
        <div class="d-flex flex-wrap gap-2 my-4">
          <CorrectTimeZone of={one} />
          {isAdmin(me) && <RemoveBuilding id={one.id} />}
        </div>
      )}
      <OwnFlats />
      {isResident && <a href="/app/join">{t.anotherFlat}</a>}
    </Page>
  );
}

function Change({ of }: { of: Building }): VNode {
  const save = ({ text, optional, has }: Values): Promise<unknown> =>
    patchChanges("/buildings/{id}", {
      stored: of,
      path: { id: of.id },
      version: of.version,
      body: {
        name: text("name"),
        address: text("address"),
        contact: optional("contact") ?? null,
        findable: has("findable"),
      },
    });
  return (
    <DialogButton title={common.edit} submit={common.save} isEditing onSubmit={save}>
      <BuildingFields of={of} />
      <Check name="findable" label={t.searchable} initial={of.findable} />
    </DialogButton>
  );
}
