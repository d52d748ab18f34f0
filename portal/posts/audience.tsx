/** Lets a manager choose the flats for an announcement, and shows before publishing whom it won't reach. */
import type { VNode } from "preact";
import type { Building, Household } from "../api/api.ts";
import { texts } from "../language/texts.ts";
import { useHouseholds } from "../people/households.ts";
import { flatHref } from "../people/parts.tsx";
import { inBuilding } from "../shell/address.ts";
import { CheckField } from "../ui/fields.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { isReachable, listAddressees } from "./recipients.ts";
import { coversWholeArea, findSections } from "./sections.ts";
import { t as posts } from "./words.ts";

const t = texts("audience");

export const FlatPicker = ({
  id,
  chosenIds,
}: {
  id: string;
  chosenIds: readonly string[];
}): VNode => (
  <WhenLoaded query={useHouseholds(id)}>
    {({ items }) => (
      <fieldset class="mb-3">
        <legend class="form-label fs-6">{t.flats}</legend>
        <div class="d-flex flex-wrap gap-2 mb-2">
          {findSections(items).map(([section, flats]) => (
            <button
              key={section}
              type="button"
              class="btn btn-secondary btn-sm"
              onClick={({ currentTarget }) => toggleFlats(currentTarget.form, flats)}
            >
              {t.section({ section })}
            </button>
          ))}
        </div>
        <div class="flat-picker border rounded p-2 mb-2">
          {items.map(({ unitId, unitName }) => (
            <CheckField key={unitId} name="flat" value={unitId} label={unitName} />
          ))}
        </div>
        {/* The browser applies a changed default only until the user has ticked or unticked the box. */}
        <CheckField
          name="caretakers"
          label={posts.caretakersToo}
          initial={coversWholeArea(items, chosenIds)}
        />
      </fieldset>
    )}
  </WhenLoaded>
);

/**
 * Ticks the checkboxes of these flats, or unticks them if all are ticked. It then fires an input event, so that the
 * form saves its draft.
 */
function toggleFlats(form: HTMLFormElement | null, flats: readonly Household[]): void {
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
  /** The chosen flats, or undefined for all flats. */
  unitIds: readonly string[] | undefined;
  isEmergency: boolean;
}

export function ExpectedReach({
  building: { id, name },
  unitIds,
  isEmergency,
}: Props): VNode | null {
  const addressees = listAddressees(useHouseholds(id).data?.items ?? [], unitIds);
  const unreachable = addressees.filter(
    ({ person }) => !isReachable(person, isEmergency),
  );
  if (addressees.length === 0) return null;
  const reachText = t.willReach({
    building: name,
    count: addressees.length - unreachable.length,
  });
  if (unreachable.length === 0) return <p class="alert alert-success">{reachText}</p>;
  return (
    <details class="alert alert-warning" open={unreachable.length <= 8}>
      <summary>
        {reachText} {t.willMiss({ count: unreachable.length })}
      </summary>
      <ul class="my-2">
        {unreachable.map(({ key, flat, person }) => (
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
