/** The places outside the flats for which a problem can be reported. */
import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { useAll } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { texts } from "../language/texts.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Check, Field } from "../ui/fields.tsx";
import { Listed } from "../ui/loaded.tsx";
import { Badge, Heading, Row, Rows } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import { t } from "./words.ts";

const usual = texts("people/usualAreas");

/** The last one first, because the API lists the newest first. */
export async function addAreas(id: string, names: readonly string[]): Promise<void> {
  for (const name of names.toReversed())
    await api.post("/buildings/{id}/common-areas", { path: { id }, body: { name } });
}

export const UsualAreas = (): VNode => (
  <fieldset class="mb-3">
    <legend class="form-label fs-6 mb-0">{t.commonAreas}</legend>
    <p class="form-text">{t.areasHelp}</p>
    {Object.values(usual).map((name) => (
      <Check key={name} name="area" value={name} label={name} initial />
    ))}
  </fieldset>
);

export function CommonAreas({ id }: { id: string }): VNode {
  const areas = useAll("/buildings/{id}/common-areas", { path: { id } });
  const empty = (
    <div>
      <p>{t.noAreas}</p>
      <DialogButton
        title={t.addUsualAreas}
        submit={common.save}
        opener="primary"
        onSubmit={({ all }) => addAreas(id, all("area"))}
      >
        <UsualAreas />
      </DialogButton>
    </div>
  );
  return (
    <>
      <Heading text={t.commonAreas}>
        <DialogButton
          title={t.addArea}
          submit={common.save}
          explain={explain}
          onSubmit={({ text }) => addAreas(id, [text("name")])}
        >
          <Field name="name" label={t.buildingName} help={t.areasHelp} maxLength={120} />
        </DialogButton>
      </Heading>
      <Listed from={areas} empty={empty}>
        {(all) => (
          <Rows>
            {all.map((area) => (
              <Area key={area.id} {...area} />
            ))}
          </Rows>
        )}
      </Listed>
    </>
  );
}

function Area({
  id,
  name,
  retired,
}: {
  id: string;
  name: string;
  retired: boolean;
}): VNode {
  const change = (body: { name?: string; retired?: boolean }): Promise<void> =>
    patchChanges("/common-areas/{id}", { stored: { name, retired }, path: { id }, body });
  const buttons = (
    <>
      {retired ? (
        <Badge>{t.removed}</Badge>
      ) : (
        <DialogButton
          class="btn-sm"
          title={t.rename}
          submit={common.save}
          isEditing
          explain={explain}
          onSubmit={({ text }) => change({ name: text("name") })}
        >
          <Field name="name" label={t.buildingName} initial={name} maxLength={120} />
        </DialogButton>
      )}
      <ActionButton class="btn-sm" onClick={() => change({ retired: !retired })}>
        {retired ? t.restore : t.dismiss}
      </ActionButton>
    </>
  );
  return <Row title={name} aside={buttons} />;
}
