/** Decides which building a tab shows: that of the open record, that of the address, or the one used last. */
import { useLayoutEffect, useState } from "preact/hooks";
import type { Building, User } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import type { Match } from "./match.ts";
import {
  type Person,
  personOf,
  rememberBuilding,
  rememberedBuilding,
  worksIn,
} from "./person.ts";
import { useAddressedBuilding } from "./router.tsx";

/** The view asks for the same record, so this costs no request. */
function useRecordBuilding(found: Match | undefined): string | undefined {
  const record = found?.view.record;
  const { data } = useApi(
    record ?? "/tickets/{id}",
    { path: { id: found?.params.id ?? "" } },
    { enabled: record !== undefined },
  );
  return (record && data?.buildingId) ?? found?.params.buildingId;
}

export function useCurrentPerson(
  me: User,
  buildings: Building[],
  found: Match | undefined,
): Person {
  const [addressed, setAddressed] = useAddressedBuilding();
  const [remembered] = useState(rememberedBuilding);
  const [chosen, setChosen] = useState<string>();
  const ofRecord = useRecordBuilding(found);
  const isOwn = (id: unknown): boolean => buildings.some((one) => one.id === id);
  const isAddressed =
    addressed !== undefined || buildings.some(({ id }) => worksIn(me, id));
  const wanted = [isAddressed ? ofRecord : undefined, addressed, chosen, remembered].find(
    isOwn,
  );
  const person = personOf(me, buildings, wanted ?? null, (id) => {
    rememberBuilding(id);
    setChosen(id);
    if (isAddressed) setAddressed(id);
  });
  const shown = person.building?.id;
  // No other building takes the place of a foreign one. One that was just chosen may not be listed yet.
  const keepsAddress =
    addressed !== undefined &&
    !isOwn(addressed) &&
    (found?.view.inBuilding || addressed === chosen);
  useLayoutEffect(() => {
    if (!isAddressed || keepsAddress) return;
    if (shown) rememberBuilding(shown);
    if (shown !== addressed) setAddressed(shown);
  }, [isAddressed, keepsAddress, shown, addressed]);
  return person;
}
