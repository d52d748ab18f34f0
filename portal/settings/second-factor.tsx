import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { renderSVG } from "uqr";
import { api } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import { Form, type Values } from "../ui/form.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Card } from "../ui/page.tsx";
import { Proof, proofOf } from "./proof.tsx";
import { explain, t } from "./words.ts";

export function SecondFactor(): VNode {
  const state = useApi("/users/me/second-factor");
  const [begun, setBegun] = useState<{ secret: string; uri: string }>();
  const [codes, setCodes] = useState<string[]>([]);

  async function confirm({ text }: Values): Promise<void> {
    const body = { code: text("code") };
    setCodes((await api.post("/users/me/second-factor/confirm", { body })).recoveryCodes);
    setBegun(undefined);
  }
  async function begin(values: Values): Promise<void> {
    setBegun(await api.post("/users/me/second-factor", { body: proofOf(values) }));
  }
  async function disable(values: Values): Promise<void> {
    await api.post("/users/me/second-factor/disable", { body: proofOf(values) });
    setCodes([]);
  }

  if (begun)
    return (
      <Card title={t.secondFactor}>
        <p>{t.scan}</p>
        <img
          class="mb-2"
          width={200}
          height={200}
          alt={t.qrCode}
          src={`data:image/svg+xml,${encodeURIComponent(renderSVG(begun.uri, { border: 3 }))}`}
        />
        <p class="font-monospace user-select-all">{begun.secret}</p>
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
          <div class="prose font-monospace user-select-all">{codes.join("\n")}</div>
        </div>
      )}
      <Loaded from={state}>
        {({ enabled }) => (
          <>
            <p>{enabled ? t.secondIsOn : t.secondIsOff}</p>
            <DialogButton
              title={enabled ? t.turnOff : t.setUp}
              onSubmit={enabled ? disable : begin}
              explain={explain}
            >
              <Proof />
            </DialogButton>
          </>
        )}
      </Loaded>
    </Card>
  );
}
