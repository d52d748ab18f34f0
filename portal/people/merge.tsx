/** Lets a manager merge two entries of a flat that are one person. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { nameKey } from "#shared/text/name-key";
import { api, type Household, type PayerAccount } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { describeBalance } from "../invoices/parts.tsx";
import { t as invoices } from "../invoices/words.ts";
import { useBuilding } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField, Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { explain } from "./explain.ts";
import { describeStay, getEntryId, getOccupantName, type Occupant } from "./parts.tsx";
import { statuses, t } from "./words.ts";

export function MergeEntries({
  flat,
  person,
}: {
  flat: Household;
  person: Occupant;
}): VNode | null {
  const others = flat.people.filter(
    (other) => other !== person && other.status !== "left",
  );
  const [otherId, setOtherId] = useState("");
  const payerId = others.find((other) => getEntryId(other) === otherId)?.userId;
  if (others.length === 0) return null;
  async function merge({ text, getAll }: FormValues): Promise<void> {
    await api.post("/contacts/{id}/merge", {
      path: { id: getEntryId(person) },
      body: { otherId: text("otherId") },
    });
    for (const id of getAll("accountIds"))
      await api.patch("/payer-accounts/{id}", {
        path: { id },
        body: { payerId: text("payerId") },
      });
  }
  const describe = (other: Occupant): string =>
    [getOccupantName(other), statuses[other.status], other.email]
      .filter(Boolean)
      .join(" · ");
  return (
    <DialogButton class="btn-sm" title={t.merge} explain={explain} onSubmit={merge}>
      <p>
        {t.mergeHelp({
          entry: `${getOccupantName(person)} (${describeStay(person)})`,
          hasFees: installed.billing,
        })}
      </p>
      <Select
        name="otherId"
        label={t.mergeWith}
        initial={otherId}
        choices={[
          ["", t.choose],
          ...others.map((other): [string, string] => [
            getEntryId(other),
            describe(other),
          ]),
        ]}
        onChange={setOtherId}
      />
      {installed.billing && payerId && (
        <AccountsToLink unitId={flat.unitId} name={person.name ?? ""} payerId={payerId} />
      )}
    </DialogButton>
  );
}

const describeAccount = ({ name, balances }: PayerAccount) => ({
  name,
  balance:
    balances
      .map(({ open, credit, currency }) => describeBalance(open - credit, currency))
      .join(", ") || invoices.settled,
});

/** Shows the balances that the manager combines by linking the listed person's payer account to the login. */
function AccountsToLink({
  unitId,
  name,
  payerId,
}: {
  unitId: string;
  name: string;
  payerId: string;
}): VNode {
  const path = { id: useBuilding().id };
  return (
    <WhenLoaded query={useAllPages("/buildings/{id}/payer-accounts", { path })}>
      {(accounts) => {
        const unlinked = accounts.filter(
          (account) =>
            !account.payerId &&
            account.unitIds.includes(unitId) &&
            nameKey(account.name) === nameKey(name),
        );
        const own = accounts.find((account) => account.payerId === payerId);
        return (
          <div class="mb-3">
            <input type="hidden" name="payerId" value={payerId} />
            {unlinked.map((account) => (
              <CheckField
                key={account.id}
                name="accountIds"
                value={account.id}
                label={t.linkAccount(describeAccount(account))}
                initial
              />
            ))}
            {own && unlinked.length > 0 && (
              <p class="form-text">{t.combinesAccount(describeAccount(own))}</p>
            )}
          </div>
        );
      }}
    </WhenLoaded>
  );
}
