/** Lets a manager link a payer account to a user's login, or remove such a link. */
import type { VNode } from "preact";
import { api, type PayerAccount } from "../../api/api.ts";
import { useAllPages, useApi } from "../../api/hooks.ts";
import { lineKinds } from "../../invoices/words.ts";
import { formatDay, formatMoney } from "../../language/format.ts";
import { relations } from "../../people/words.ts";
import { useBuilding } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { CheckField, Select } from "../../ui/fields.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Badge, Row, Rows } from "../../ui/page.tsx";
import { t as moneyTexts } from "../words.ts";
import { t } from "./link-words.ts";

const link = (id: string, payerId: string): Promise<unknown> =>
  api.patch("/payer-accounts/{id}", { path: { id }, body: { payerId } });

const unlink = (id: string, payerId: string, moveIds?: string[]): Promise<unknown> =>
  api.post("/payer-accounts/{id}/unlink", { path: { id }, body: { payerId, moveIds } });

export function UndecidedLinks(): VNode | null {
  const items = useApi("/buildings/{id}/payer-links", { path: { id: useBuilding().id } })
    .data?.items;
  if (!items?.length) return null;
  return (
    <section class="mb-4">
      <h2 class="h5">{t.title}</h2>
      <p class="text-body-secondary">{t.help}</p>
      <Rows>
        {items.map(({ accountId: id, payerId, status, ...details }) => (
          <Row
            key={id + payerId}
            title={
              <>
                <a href={`/app/money/payers/${id}`}>{details.accountName}</a>{" "}
                <Badge tone={status === "unconfirmed" ? "danger" : "secondary"}>
                  {t[status]}
                </Badge>
              </>
            }
            aside={
              <>
                <DialogButton
                  title={t.same}
                  class="btn-sm"
                  onSubmit={() => link(id, payerId)}
                >
                  <p>{t.linkHelp}</p>
                </DialogButton>
                {status === "unconfirmed" ? (
                  <UnlinkButton id={id} payerId={payerId} />
                ) : (
                  <ActionButton class="btn-sm" onClick={() => unlink(id, payerId)}>
                    {t.other}
                  </ActionButton>
                )}
              </>
            }
          >
            {t.login}:{" "}
            {[
              details.displayName,
              details.email,
              details.unitName,
              relations[details.relation as keyof typeof relations],
            ]
              .filter(Boolean)
              .join(" · ")}
          </Row>
        ))}
      </Rows>
    </section>
  );
}

export function LinkButton({
  account: { id, payerId, buildingId, isLinked },
}: {
  account: PayerAccount;
}): VNode | null {
  if (payerId) return isLinked ? <UnlinkButton id={id} payerId={payerId} /> : null;
  return (
    <DialogButton
      title={t.link}
      class="btn-sm"
      onSubmit={({ text }) => link(id, text("payerId"))}
    >
      <p>{t.linkHelp}</p>
      <LoginChoice buildingId={buildingId} />
    </DialogButton>
  );
}

/**
 * A select field for a login. Each option shows the flat and the e-mail address, because two users can have the same
 * name.
 */
function LoginChoice({ buildingId }: { buildingId: string }): VNode {
  const people =
    useAllPages("/residencies", { query: { buildingId, status: "verified" } }).data ?? [];
  const logins = new Map(
    people.map(({ userId, unitName, claimant }) => [
      userId,
      [unitName, claimant?.displayName, claimant?.email].filter(Boolean).join(" · "),
    ]),
  );
  return (
    <Select
      name="payerId"
      label={t.login}
      choices={[["", moneyTexts.choose], ...logins]}
    />
  );
}

const UnlinkButton = ({ id, payerId }: { id: string; payerId: string }): VNode => (
  <DialogButton
    title={t.unlink}
    class="btn-sm"
    kind="danger"
    onSubmit={(values) =>
      unlink(id, payerId, values.has("previewed") ? values.getAll("moveIds") : undefined)
    }
  >
    <p>{t.unlinkHelp}</p>
    <MovableItems id={id} />
  </DialogButton>
);

function MovableItems({ id }: { id: string }): VNode {
  return (
    <WhenLoaded query={useApi("/payer-accounts/{id}/unlink-preview", { path: { id } })}>
      {({ items }) =>
        items.length > 0 && (
          <fieldset class="mb-3">
            <legend class="fs-6 fw-semibold">{t.whose}</legend>
            {items.map((item) => (
              <CheckField
                key={item.id}
                name="moveIds"
                value={item.id}
                label={[
                  formatDay(item.day),
                  lineKinds[item.kind === "receipt" ? "payment" : item.kind],
                  item.text,
                  formatMoney(item.amount, item.currency),
                ]
                  .filter(Boolean)
                  .join(" · ")}
                initial={item.moves !== "if_named"}
                disabled={item.moves === "always"}
              />
            ))}
            <input type="hidden" name="previewed" />
          </fieldset>
        )
      }
    </WhenLoaded>
  );
}
