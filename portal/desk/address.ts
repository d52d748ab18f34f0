/** The way back from a ticket leads to the filters and the page from which it was opened. */
import { inCurrentBuilding } from "../shell/router.tsx";

let last: { address: string; buildingId: string | undefined } | undefined;

export const deskAddress = (buildingId: string): string =>
  last && (last.buildingId ?? buildingId) === buildingId ? last.address : "/app/desk";

/** @param buildingId undefined: the desk shows all buildings */
export function rememberDesk(address: string, buildingId: string | undefined): void {
  last = { address: inCurrentBuilding(address), buildingId };
}
