import type { VNode } from "preact";
import type { Household } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { DialogButton } from "../ui/dialog.tsx";
import type { Values } from "../ui/form.tsx";
import { Empty, Loaded } from "../ui/loaded.tsx";
import { Page, Row, Rows } from "../ui/page.tsx";
import { common, refusals } from "../ui/words.ts";
import { explain } from "./explain.ts";
import { PrintCodes } from "./joining.tsx";
import { FlatFields, floorOf, StatusBadge, stayOf } from "./parts.tsx";
import { AddPerson, PersonRow } from "./person.tsx";
import { t } from "./words.ts";

interface Place {
  buildingId: string;
  unitId: string;
}

export default function Flat({ buildingId, unitId }: Place): VNode {
  const found = useApi("/buildings/{id}/people", {
    path: { id: buildingId },
    query: { unitId },
  });
  const flat = found.data?.items[0];
  const actions = flat && (
    <>
      <AddPerson unitId={unitId} />
      <PrintCodes buildingId={buildingId} unitId={unitId} help={t.codeHelp} />
      <Rename of={flat} />
    </>
  );
  return (
    <Page title={flat?.unitName ?? t.flat} back="/app/people" actions={actions}>
      <Loaded from={found}>
        {() =>
          flat?.people.length ? (
            <Rows>
              {flat.people.map((one) => (
                <PersonRow key={one.residencyId ?? one.contactId} of={one} />
              ))}
            </Rows>
          ) : (
            <Empty>{flat ? t.nobody : refusals[404]}</Empty>
          )
        }
      </Loaded>
      <Others buildingId={buildingId} unitId={unitId} />
    </Page>
  );
}

function Rename({ of }: { of: Household }): VNode {
  const save = (values: Values): Promise<unknown> =>
    patchChanges("/units/{id}", {
      stored: { name: of.unitName, floor: of.floor },
      path: { id: of.unitId },
      body: { name: values.text("name"), floor: floorOf(values) ?? null },
    });
  return (
    <DialogButton
      title={t.editFlat}
      submit={common.save}
      isEditing
      onSubmit={save}
      explain={explain}
    >
      <FlatFields of={of} />
    </DialogButton>
  );
}

/** Claims, and those who have left: their last day can still be corrected. */
function Others(query: Place): VNode | null {
  const others = useApi("/residencies", { query }).data?.items.filter(
    ({ status }) => status !== "verified" && status !== "upcoming",
  );
  if (!others?.length) return null;
  return (
    <>
      <h2 class="h5 mt-4">{t.others}</h2>
      <Rows>
        {others.map((one) => (
          <Row
            key={one.id}
            title={one.claimant?.displayName ?? t.nameless}
            href={`/app/residencies/${one.id}`}
            aside={<StatusBadge of={one.status} />}
          >
            {stayOf(one)}
          </Row>
        ))}
      </Rows>
    </>
  );
}
