/** Chooses the flats of an announcement, and says beforehand whom it will not reach. */
import type { VNode } from "preact";
import type { Building, Household } from "../api/api.ts";
import { texts } from "../language/texts.ts";
import { useHouseholds } from "../people/households.ts";
import { flatHref } from "../people/parts.tsx";
import { inBuilding } from "../shell/address.ts";
import { Check } from "../ui/fields.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { isReachable, listAddressees } from "./recipients.ts";
import { findSections } from "./sections.ts";

const t = texts("audience");

export const FlatPicker = ({ id }: { id: string }): VNode => (
  <Loaded from={useHouseholds(id)}>
    {({ items }) => (
      <fieldset class="mb-3">
        <legend class="form-label fs-6">{t.flats}</legend>
        <div class="d-flex flex-wrap gap-2 mb-2">
          {findSections(items).map(([section, flats]) => (
            <button
              key={section}
              type="button"
              class="btn btn-secondary btn-sm"
              onClick={({ currentTarget }) => toggle(currentTarget.form, flats)}
            >
              {t.section({ section })}
            </button>
          ))}
        </div>
        <div class="flat-picker border rounded p-2">
          {items.map(({ unitId, unitName }) => (
            <Check key={unitId} name="flat" value={unitId} label={unitName} />
          ))}
        </div>
      </fieldset>
    )}
  </Loaded>
);

/** The boxes belong to the form, which keeps its draft when it hears of an input. */
function toggle(form: HTMLFormElement | null, flats: readonly Household[]): void {
  const ids = new Set(flats.map(({ unitId }) => unitId));
  const boxes = [...(form?.querySelectorAll("input") ?? [])].filter(({ value }) =>
    ids.has(value),
  );
  const checked = !boxes.every((box) => box.checked);
  for (const box of boxes) box.checked = checked;
  boxes[0]?.dispatchEvent(new Event("input", { bubbles: true }));
}

interface Props {
  building: Building;
  /** undefined: all flats. */
  unitIds: readonly string[] | undefined;
  isEmergency: boolean;
}

export function ExpectedReach({
  building: { id, name },
  unitIds,
  isEmergency,
}: Props): VNode | null {
  const all = listAddressees(useHouseholds(id).data?.items ?? [], unitIds);
  const missed = all.filter(({ person }) => !isReachable(person, isEmergency));
  if (all.length === 0) return null;
  const reach = t.willReach({ building: name, count: all.length - missed.length });
  if (missed.length === 0) return <p class="alert alert-success">{reach}</p>;
  return (
    <details class="alert alert-warning" open={missed.length <= 8}>
      <summary>
        {reach} {t.willMiss({ count: missed.length })}
      </summary>
      <ul class="my-2">
        {missed.map(({ key, flat, person }) => (
          <li key={key}>
            <a class="alert-link" href={flatHref(id, flat.unitId)}>
              {flat.unitName}
            </a>
            : {person?.name ?? person?.email ?? t.nobodyListed}
          </li>
        ))}
      </ul>
      {t.missedHelp}{" "}
      <a class="alert-link" href={inBuilding(id, "/app/people")}>
        {t.invite}
      </a>
    </details>
  );
}
