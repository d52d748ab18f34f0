/** Leads from the start view into the setup. Reading all steps takes five requests, so the browser remembers the result. */

import type { VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { useApi } from "../api/hooks.ts";
import { texts } from "../language/texts.ts";
import { isAdmin, usePerson } from "../shell/person.ts";

const t = texts("menu/setup");
const UNFINISHED = "residents.setup/";

export function rememberSetup(buildingId: string, isUnfinished: boolean): void {
  localStorage.setItem(UNFINISHED + buildingId, isUnfinished ? "1" : "0");
}

export function SetupPrompt(): VNode | null {
  const { me, building, isManager } = usePerson();
  const { route } = useLocation();
  const [isHidden, setHidden] = useState(false);
  const isFirstRun = !building && isAdmin(me);
  useLayoutEffect(() => {
    if (isFirstRun) route("/app/admin/buildings/new", true);
  }, [isFirstRun]);
  const remembered = building && localStorage.getItem(UNFINISHED + building.id);
  // An invited manager has not seen the setup yet.
  const flats = useApi(
    "/buildings/{id}/units",
    { path: { id: building?.id ?? "" }, query: { limit: 1 } },
    { enabled: isManager && remembered === null },
  );
  const isUnfinished = remembered ? remembered === "1" : flats.data?.items.length === 0;
  if (!building || !isManager || isHidden || !isUnfinished) return null;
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
