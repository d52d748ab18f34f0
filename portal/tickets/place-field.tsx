import type { VNode } from "preact";
import { api, type Ticket } from "../api/api.ts";
import { type Loadable, useAllPages } from "../api/hooks.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { type Choices, Select } from "../ui/fields.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { common } from "../ui/words.ts";
import { explain, t } from "./words.ts";

export interface Places {
  areas: Choices;
  units: Choices;
}

const sortByName = (places: readonly { id: string; name: string }[]): Choices =>
  places
    .toSorted((a, b) => a.name.localeCompare(b.name, undefined, { numeric: true }))
    .map(({ id, name }) => [id, name]);

/** Loads the places that a ticket in this building can refer to: the common areas and the flats. */
export function usePlaces(id: string): Loadable<Places> {
  const units = useAllPages("/buildings/{id}/units", { path: { id } });
  const areas = useAllPages("/buildings/{id}/common-areas", { path: { id } });
  return {
    data: units.data &&
      areas.data && {
        areas: sortByName(areas.data.filter(({ retired }) => !retired)),
        units: sortByName(units.data),
      },
    error: units.error ?? areas.error,
    refetch: () => Promise.all([units.refetch(), areas.refetch()]),
  };
}

export const CorrectPlace = ({ ticket }: { ticket: Ticket }): VNode => (
  <DialogButton
    title={t.correctPlace}
    submit={common.save}
    explain={explain}
    onSubmit={({ text }) =>
      api.patch("/tickets/{id}", {
        path: { id: ticket.id },
        body: { unitId: text("unitId") },
      })
    }
  >
    <PlaceField ticket={ticket} />
  </DialogButton>
);

const PlaceField = ({ ticket }: { ticket: Ticket }): VNode => (
  <WhenLoaded query={usePlaces(ticket.buildingId)}>
    {({ areas, units }) => (
      <Select
        name="unitId"
        label={t.place}
        initial={ticket.unitId}
        choices={[...areas, ...units]}
      />
    )}
  </WhenLoaded>
);
