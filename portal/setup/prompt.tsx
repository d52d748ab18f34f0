/** Leads from the start view into the setup. It asks the API nothing, because every start would pay for that. */
import type { VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { texts } from "../language/texts.ts";
import { isAdmin, usePerson } from "../shell/person.ts";

const t = texts("menu/setup");
const UNFINISHED = "residents.setup/";

export function rememberSetup(buildingId: string, isUnfinished: boolean): void {
  if (isUnfinished) localStorage.setItem(UNFINISHED + buildingId, "1");
  else localStorage.removeItem(UNFINISHED + buildingId);
}

export function SetupPrompt(): VNode | null {
  const { me, building, isManager } = usePerson();
  const { route } = useLocation();
  const [isHidden, setHidden] = useState(false);
  const isFirstRun = !building && isAdmin(me);
  useLayoutEffect(() => {
    if (isFirstRun) route("/app/admin/buildings/new", true);
  }, [isFirstRun]);
  if (
    !building ||
    !isManager ||
    isHidden ||
    !localStorage.getItem(UNFINISHED + building.id)
  )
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
