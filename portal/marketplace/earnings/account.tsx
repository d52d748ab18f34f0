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

/** null: none was given yet. */
const findAccount = () =>
  api.get("/payout-account").catch((error: unknown) => {
    if (error instanceof ApiError && error.status === 404) return null;
    throw error;
  });

const inFours = (iban: string): string =>
  [...iban].map((sign, at) => (at > 0 && at % 4 === 0 ? ` ${sign}` : sign)).join("");

export function PayoutAccount(): VNode {
  const found = useQuery({ queryKey: ["/payout-account"], queryFn: findAccount });
  return (
    <Card title={t.account}>
      <WhenLoaded from={found}>
        {(one) => (
          <>
            {one ? (
              <FactList
                of={[
                  [t.holder, one.holder],
                  ["IBAN", inFours(one.iban)],
                ]}
              />
            ) : (
              <p class="alert alert-warning mb-0">{t.noAccount}</p>
            )}
            <DialogButton
              title={one ? t.changeAccount : t.addAccount}
              submit={common.save}
              isEditing
              opener={one ? "secondary" : "primary"}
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
                initial={one?.holder}
                maxLength={70}
              />
              <Field
                name="iban"
                label="IBAN"
                initial={one?.iban}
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
