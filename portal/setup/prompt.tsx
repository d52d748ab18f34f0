/**
 * A banner on the start page that leads to a building's unfinished setup. Checking all setup steps takes five requests,
 * so the setup view stores its result in `localStorage` for this banner.
 */

import type { VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { useApi } from "../api/hooks.ts";
import { texts } from "../language/texts.ts";
import { isAdmin, usePerson } from "../shell/person.ts";

const t = texts("menu/setup");
const STORAGE_KEY_PREFIX = "residents.setup/";

export function rememberSetup(buildingId: string, isUnfinished: boolean): void {
  localStorage.setItem(STORAGE_KEY_PREFIX + buildingId, isUnfinished ? "1" : "0");
}

export function SetupPrompt(): VNode | null {
  const { me, building, isManager } = usePerson();
  const { route } = useLocation();
  const [isHidden, setHidden] = useState(false);
  const isFirstRun = !building && isAdmin(me);
  useLayoutEffect(() => {
    if (isFirstRun) route("/app/admin/buildings/new", true);
  }, [isFirstRun]);
  const storedFlag = building && localStorage.getItem(STORAGE_KEY_PREFIX + building.id);
  // Nothing is stored if the manager hasn't opened the setup yet, for example after being invited. The setup then
  // counts as unfinished if the building has no flats.
  const flats = useApi(
    "/buildings/{id}/units",
    { path: { id: building?.id ?? "" }, query: { limit: 1 } },
    { enabled: isManager && storedFlag === null },
  );
  const isUnfinished = storedFlag ? storedFlag === "1" : flats.data?.items.length === 0;
  if (!building || building.retiredAt || !isManager || isHidden || !isUnfinished)
    return null;
  const hide = (): void => {
    rememberSetup(building.id, false);
    setHidden(true);
  };
  return (
    <div class="alert alert-info d-flex flex-wrap align-items-center gap-2">
      <span class="me-auto">{t.unfinished({ building: building.name })}</span>
      <a class="btn btn-primary" href="/app/setup">
        {t.resume}
      </a>
      <button type="button" class="btn btn-secondary" onClick={hide}>
        {t.hide}
      </button>
    </div>
  );
}
