import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Building } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { isAdmin, manages, usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card, FactList, Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { BuildingFields } from "./building-fields.tsx";
import { CommonAreas } from "./common-areas.tsx";
import { OwnFlats } from "./own-flats.tsx";
import { RemoveBuilding } from "./removal.tsx";
import { ServiceHours } from "./service-hours.tsx";
import { CorrectTimeZone } from "./time-zone.tsx";
import { t } from "./words.ts";

/** Shows the building with this `id`, or the currently selected building if there is no `id`. */
export default function BuildingView({ id }: { id?: string }): VNode {
  const { route } = useLocation();
  const { me, building, buildings, selectBuilding, isResident } = usePerson();
  const isUsersBuilding = buildings.some((candidate) => candidate.id === id);
  // Select the building and remove its id from the URL. If the id stayed, it would override the user's next choice of a
  // building.
  useEffect(() => {
    if (!id || !isUsersBuilding) return;
    route("/app/buildings", true);
    selectBuilding(id);
  }, [id, isUsersBuilding]);
  const buildingQuery = useApi("/buildings/{id}", {
    path: { id: id ?? building?.id ?? "" },
  });
  const details = buildingQuery.data;
  const canEdit = details && !details.retiredAt && manages(me, details.id);
  const managesRemovedBuilding = me.roles.some(
    ({ role, buildingId }) =>
      role === "manager" && !buildings.some((own) => own.id === buildingId),
  );
  return (
    <Page
      title={details?.name ?? t.building}
      actions={canEdit && <EditBuilding building={details} />}
    >
      <WhenLoaded query={buildingQuery}>
        {({ address, contact, findable, timeZone }) => (
          <Card>
            <FactList
              facts={[
                [t.address, address],
                [t.contact, contact ?? t.noContact],
                [t.timeZone, canEdit && timeZone],
                [t.searchable, canEdit && (findable ? t.yes : t.no)],
              ]}
            />
          </Card>
        )}
      </WhenLoaded>
      {canEdit && <CommonAreas id={details.id} />}
      {canEdit && <ServiceHours building={details} />}
      {canEdit && (
        <div class="d-flex flex-wrap gap-2 my-4">
          <CorrectTimeZone building={details} />
          {isAdmin(me) && <RemoveBuilding id={details.id} />}
        </div>
      )}
      {managesRemovedBuilding && (
        <p>
          <a href="/app/admin/buildings">{t.removedBuildings}</a>
        </p>
      )}
      <OwnFlats />
      {isResident && <a href="/app/join">{t.anotherFlat}</a>}
    </Page>
  );
}

function EditBuilding({ building }: { building: Building }): VNode {
  const save = ({ text, optional, has }: FormValues): Promise<unknown> =>
    patchChanges("/buildings/{id}", {
      stored: building,
      path: { id: building.id },
      version: building.version,
      body: {
        name: text("name"),
        address: text("address"),
        contact: optional("contact") ?? null,
        findable: has("findable"),
      },
    });
  return (
    <DialogButton title={common.edit} submit={common.save} isEditing onSubmit={save}>
      <BuildingFields building={building} />
      <CheckField name="findable" label={t.searchable} initial={building.findable} />
    </DialogButton>
  );
}
