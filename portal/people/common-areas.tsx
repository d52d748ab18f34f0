/**
 * Manages a building's common areas: places outside the flats, such as the staircase, for which residents can report a
 * problem.
 */
import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { texts } from "../language/texts.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField, Field } from "../ui/fields.tsx";
import { PagedList } from "../ui/loaded.tsx";
import { Badge, Heading, Row, Rows } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import { t } from "./words.ts";

const defaultAreaNames = texts("people/usualAreas");

/** Creates common areas. They are created in reverse order, because the API lists the newest first. */
export async function addAreas(id: string, names: readonly string[]): Promise<void> {
  for (const name of names.toReversed())
    await api.post("/buildings/{id}/common-areas", {
      path: { id },
      body: { name },
      part: name,
    });
}

export const DefaultAreasField = (): VNode => (
  <fieldset class="mb-3">
    <legend class="form-label fs-6 mb-0">{t.commonAreas}</legend>
    <p class="form-text">{t.areasHelp}</p>
    {Object.values(defaultAreaNames).map((name) => (
      <CheckField key={name} name="area" value={name} label={name} initial />
    ))}
  </fieldset>
);

export function CommonAreas({ id }: { id: string }): VNode {
  const areas = useAllPages("/buildings/{id}/common-areas", { path: { id } });
  const empty = (
    <div>
      <p>{t.noAreas}</p>
      <DialogButton
        title={t.addUsualAreas}
        submit={common.save}
        openerKind="primary"
        onSubmit={({ getAll }) => addAreas(id, getAll("area"))}
      >
        <DefaultAreasField />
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
          onSubmit={({ text }) =>
            api.post("/buildings/{id}/common-areas", {
              path: { id },
              body: { name: text("name") },
            })
          }
        >
          <Field name="name" label={t.buildingName} help={t.areasHelp} maxLength={120} />
        </DialogButton>
      </Heading>
      <PagedList query={areas} empty={empty}>
        {(items) => (
          <Rows>
            {items.map((area) => (
              <AreaRow key={area.id} {...area} />
            ))}
          </Rows>
        )}
      </PagedList>
    </>
  );
}

function AreaRow({
  id,
  name,
  retired,
}: {
  id: string;
  name: string;
  retired: boolean;
}): VNode {
  const updateArea = (body: { name?: string; retired?: boolean }): Promise<void> =>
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
          onSubmit={({ text }) => updateArea({ name: text("name") })}
        >
          <Field name="name" label={t.buildingName} initial={name} maxLength={120} />
        </DialogButton>
      )}
      <ActionButton class="btn-sm" onClick={() => updateArea({ retired: !retired })}>
        {retired ? t.restore : t.dismiss}
      </ActionButton>
    </>
  );
  return <Row title={name} aside={buttons} />;
}
