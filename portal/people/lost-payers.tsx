/** Warns about flats whose owner or tenant is missing, because the entry was deleted with the user account. */
import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { formatDay } from "../language/format.ts";
import { installed } from "../shell/services.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import type { Households } from "./households.ts";
import { flatHref } from "./parts.tsx";
import { t } from "./words.ts";

export const LostPayers = ({
  payers,
  buildingId,
}: {
  payers: Households["lostPayers"];
  buildingId: string;
}): VNode | null =>
  payers.length === 0 ? null : (
    <div class="alert alert-warning">
      <p>{t.lostPayers({ hasFees: installed.billing })}</p>
      <ul class="mb-0">
        {payers.map(({ residencyId, unitId, unitName, relation, deletedAt }) => (
          <li key={residencyId}>
            <a class="alert-link" href={flatHref(buildingId, unitId)}>
              {unitName}
            </a>
            : {t.lostPayer({ relation, day: formatDay(deletedAt) })}
            <div class="d-flex flex-wrap align-items-center gap-3 my-2">
              <EnterName unitId={unitId} residencyId={residencyId} />
              <a class="alert-link" href={`/app/residencies/${residencyId}`}>
                {t.lostPayerLeft}
              </a>
            </div>
          </li>
        ))}
      </ul>
    </div>
  );

const EnterName = (props: { unitId: string; residencyId: string }): VNode => (
  <DialogButton
    title={t.lostPayerName}
    submit={common.save}
    explain={explain}
    onSubmit={({ text }) =>
      api.post("/units/{id}/contacts", {
        path: { id: props.unitId },
        body: { name: text("name"), continues: props.residencyId },
      })
    }
  >
    <Field
      name="name"
      label={t.name}
      help={installed.billing ? t.lostPayerHelp : undefined}
      maxLength={80}
    />
  </DialogButton>
);
