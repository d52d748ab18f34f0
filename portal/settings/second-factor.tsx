import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { renderSVG } from "uqr";
import { api } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card } from "../ui/page.tsx";
import { showRequest } from "../ui/toast.tsx";
import { ReauthenticationFields, readCredentials } from "./reauthentication.tsx";
import { explain, t } from "./words.ts";

export function SecondFactor(): VNode {
  const state = useApi("/users/me/second-factor");
  const [pendingSetup, setPendingSetup] = useState<{ secret: string; uri: string }>();
  const [codes, setCodes] = useState<string[]>([]);

  async function confirm({ text }: FormValues): Promise<void> {
    const body = { code: text("code") };
    setCodes((await api.post("/users/me/second-factor/confirm", { body })).recoveryCodes);
    setPendingSetup(undefined);
  }
  async function startSetup(values: FormValues): Promise<void> {
    setPendingSetup(
      await api.post("/users/me/second-factor", { body: readCredentials(values) }),
    );
  }
  async function renewCodes(values: FormValues): Promise<void> {
    const body = readCredentials(values);
    setCodes(
      (await api.post("/users/me/second-factor/recovery-codes", { body })).recoveryCodes,
    );
  }
  async function disable(values: FormValues): Promise<void> {
    await api.post("/users/me/second-factor/disable", { body: readCredentials(values) });
    setCodes([]);
    showRequest(t.checkSessions);
  }

  if (pendingSetup)
    return (
      <Card title={t.secondFactor}>
        <p>{t.scan}</p>
        <img
          class="mb-2"
          width={200}
          height={200}
          alt={t.qrCode}
          src={`data:image/svg+xml,${encodeURIComponent(renderSVG(pendingSetup.uri, { border: 3 }))}`}
        />
        <p class="font-monospace user-select-all">{pendingSetup.secret}</p>
        <Form submit={t.turnOn} onSubmit={confirm} explain={explain}>
          <Field
            name="code"
            label={t.code}
            inputMode="numeric"
            autocomplete="one-time-code"
          />
        </Form>
      </Card>
    );
  return (
    <Card title={t.secondFactor}>
      {codes.length > 0 && (
        <div class="alert alert-warning" role="status">
          <p>{t.keepCodes}</p>
          <p>{t.checkSessions}</p>
          <div class="prose font-monospace user-select-all">{codes.join("\n")}</div>
        </div>
      )}
      <WhenLoaded query={state}>
        {({ enabled, recoveryCodesLeft }) => (
          <>
            <p>{enabled ? t.secondIsOn : t.secondIsOff}</p>
            {enabled && <p>{t.codesLeft({ count: recoveryCodesLeft })}</p>}
            <div class="d-flex flex-wrap gap-2">
              {enabled && (
                <DialogButton title={t.newCodes} onSubmit={renewCodes} explain={explain}>
                  <p>{t.oldCodesEnd}</p>
                  <ReauthenticationFields />
                </DialogButton>
              )}
              <DialogButton
                title={enabled ? t.turnOff : t.setUp}
                onSubmit={enabled ? disable : startSetup}
                explain={explain}
              >
                <ReauthenticationFields />
              </DialogButton>
            </div>
          </>
        )}
      </WhenLoaded>
    </Card>
  );
}
