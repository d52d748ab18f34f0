import { useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { api } from "../../api/api.ts";
import { ApiError } from "../../api/problem.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { Field } from "../../ui/fields.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card, FactList } from "../../ui/page.tsx";
import { common } from "../../ui/words.ts";
import { explain, t } from "./words.ts";

/** Loads the provider's bank account for payouts. Returns null if the provider has not entered one yet. */
const findAccount = () =>
  api.get("/payout-account").catch((error: unknown) => {
    if (error instanceof ApiError && error.status === 404) return null;
    throw error;
  });

const groupInFours = (iban: string): string =>
  [...iban]
    .map((character, index) =>
      index > 0 && index % 4 === 0 ? ` ${character}` : character,
    )
    .join("");

export function PayoutAccount(): VNode {
  const accountQuery = useQuery({ queryKey: ["/payout-account"], queryFn: findAccount });
  return (
    <Card title={t.account}>
      <WhenLoaded query={accountQuery}>
        {(account) => (
          <>
            {account ? (
              <FactList
                facts={[
                  [t.holder, account.holder],
                  ["IBAN", groupInFours(account.iban)],
                ]}
              />
            ) : (
              <p class="alert alert-warning mb-0">{t.noAccount}</p>
            )}
            <DialogButton
              title={account ? t.changeAccount : t.addAccount}
              submit={common.save}
              isEditing
              openerKind={account ? "secondary" : "primary"}
              class="mt-3"
              explain={explain}
              onSubmit={({ text }) =>
                api.put("/payout-account", {
                  body: { holder: text("holder"), iban: text("iban") },
                })
              }
            >
              <Field
                name="holder"
                label={t.holder}
                initial={account?.holder}
                maxLength={70}
              />
              <Field
                name="iban"
                label="IBAN"
                initial={account?.iban}
                maxLength={42}
                autoComplete="off"
              />
            </DialogButton>
          </>
        )}
      </WhenLoaded>
    </Card>
  );
}
