/**
 * The forms that add and edit flats. A flat's floor area is stored by the billing service, so it is saved with a
 * separate request.
 */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type Household } from "../api/api.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { useBuilding } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { NumberField } from "../ui/number-field.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import { useHouseholds } from "./households.ts";
import { flatHref } from "./parts.tsx";
import { t } from "./words.ts";

/** Converts a floor area or a fee share from the API, which counts both in hundredths: 5550 becomes 55.5. */
export const fromHundredths = (value: number | null | undefined): number | undefined =>
  typeof value === "number" ? value / 100 : undefined;

const readNumber = (
  { optional }: FormValues,
  name: string,
  scale = 1,
): number | undefined =>
  optional(name) === undefined ? undefined : Math.round(Number(optional(name)) * scale);

const AreaField = ({
  flat,
  ...field
}: {
  name: string;
  label: string;
  flat: Household | undefined;
}): VNode => (
  <NumberField
    {...field}
    initial={fromHundredths(flat?.billing?.area)}
    places={2}
    min={0.01}
    max={1_000_000}
    optional
  />
);

export const ValidFromField = (
  props: Pick<Parameters<typeof Field>[0], "onChange">,
): VNode => (
  <Field
    name="validFrom"
    label={t.validFrom}
    help={t.validFromHelp}
    type="date"
    optional
    {...props}
  />
);

function FlatFields({ flat }: { flat?: Household }): VNode {
  const feeShare = fromHundredths(flat?.billing?.feeShare);
  // The sum of the other flats' shares is shown as a hint of the scale. An import may have multiplied all shares, so
  // they can differ from the manager's own list.
  const otherShares = useHouseholds(useBuilding().id)
    .data?.items.filter(({ unitId }) => unitId !== flat?.unitId)
    .reduce((sum, { share }) => sum + (share ?? 0), 0);
  return (
    <>
      <Field name="name" label={t.flatName} initial={flat?.unitName} maxLength={120} />
      <NumberField
        name="floor"
        label={t.floor}
        initial={flat?.floor}
        min={-20}
        max={300}
        optional
      />
      <Field
        name="staircase"
        label={t.staircase}
        initial={flat?.staircase ?? undefined}
        maxLength={60}
        optional
      />
      <NumberField
        name="share"
        label={t.share}
        help={otherShares ? t.shareScale({ sum: otherShares }) : t.shareHelp}
        initial={flat?.share}
        min={1}
        max={100_000_000}
        optional
      />
      {feeShare !== undefined && (
        <NumberField
          name="feeShare"
          label={t.feeShare}
          initial={feeShare}
          places={2}
          max={100}
          optional
        />
      )}
      {installed.billing && <AreaField name="area" label={t.area} flat={flat} />}
      {installed.billing && flat && <ValidFromField />}
      {installed.billing && (
        <Field
          name="firstDay"
          label={t.feesFrom}
          help={t.feesFromHelp}
          type="date"
          initial={flat?.firstDay ?? undefined}
          optional
        />
      )}
    </>
  );
}

async function saveAreaAndFeeShare(
  id: string,
  { unitId, billing }: Pick<Household, "unitId" | "billing">,
  values: FormValues,
): Promise<void> {
  const area = readNumber(values, "area", 100) ?? null;
  const share = readNumber(values, "feeShare", 100) ?? null;
  const from = values.optional("validFrom");
  // If the user has entered a "valid from" day, send an unchanged value too, so that it is backdated to that day.
  const needsSaving = (value: number | null, stored: number | null = null): boolean =>
    value !== stored || (from !== undefined && value !== null);
  const changes = {
    ...(needsSaving(area, billing?.area) && { area }),
    ...(needsSaving(share, billing?.feeShare) && { share }),
  };
  if (Object.keys(changes).length > 0)
    await api.put("/buildings/{id}/fee-units", {
      path: { id },
      body: { units: [{ unitId, ...changes }], from },
    });
}

export function AddFlat(): VNode {
  const { route } = useLocation();
  const { id } = useBuilding();
  async function add(values: FormValues): Promise<void> {
    const { id: unitId } = await api.post("/buildings/{id}/units", {
      path: { id },
      body: {
        name: values.text("name"),
        floor: readNumber(values, "floor"),
        share: readNumber(values, "share"),
        staircase: values.optional("staircase"),
        firstDay: values.optional("firstDay"),
      },
    });
    await saveAreaAndFeeShare(id, { unitId }, values);
    route(flatHref(id, unitId));
  }
  return (
    <DialogButton title={t.addFlat} draft={`flat/${id}`} onSubmit={add} explain={explain}>
      <FlatFields />
    </DialogButton>
  );
}

export function EditFlat({
  flat,
  buildingId,
}: {
  flat: Household;
  buildingId: string;
}): VNode {
  async function save(values: FormValues): Promise<void> {
    await patchChanges("/units/{id}", {
      stored: { ...flat, name: flat.unitName },
      path: { id: flat.unitId },
      body: {
        name: values.text("name"),
        floor: readNumber(values, "floor") ?? null,
        share: readNumber(values, "share") ?? null,
        shareFrom: values.optional("validFrom"),
        staircase: values.optional("staircase") ?? null,
        ...(installed.billing && { firstDay: values.optional("firstDay") ?? null }),
      },
    });
    await saveAreaAndFeeShare(buildingId, flat, values);
  }
  return (
    <DialogButton
      title={t.editFlat}
      submit={common.save}
      isEditing
      onSubmit={save}
      explain={explain}
    >
      <FlatFields flat={flat} />
    </DialogButton>
  );
}

export function EnterAreas({ flats }: { flats: readonly Household[] }): VNode {
  const { id } = useBuilding();
  async function save(values: FormValues): Promise<void> {
    const units = flats.flatMap(({ unitId, billing }) => {
      const area = readNumber(values, unitId, 100) ?? null;
      return area === (billing?.area ?? null) ? [] : { unitId, area };
    });
    if (units.length > 0)
      await api.put("/buildings/{id}/fee-units", {
        path: { id },
        body: { units, from: values.optional("validFrom") },
      });
  }
  return (
    <DialogButton
      worksWhenRetired
      title={t.enterAreas}
      submit={common.save}
      isEditing
      draft={`areas/${id}`}
      onSubmit={save}
    >
      <div class="row row-cols-2 gx-3">
        {flats.map((flat) => (
          <AreaField
            key={flat.unitId}
            name={flat.unitId}
            label={flat.unitName}
            flat={flat}
          />
        ))}
      </div>
      <ValidFromField />
    </DialogButton>
  );
}
