import { startRegistration } from "@simplewebauthn/browser";
import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { useAll } from "../api/hooks.ts";
import { day } from "../language/format.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Card, Row, Rows } from "../ui/page.tsx";
import { InputError } from "../ui/problem.tsx";
import { common } from "../ui/words.ts";
import { Proof, proofOf } from "./proof.tsx";
import { explain, t } from "./words.ts";

async function add(values: Values): Promise<void> {
  const { options } = await api.post("/users/me/passkeys/options", {
    body: proofOf(values),
  });
  const credential = await startRegistration({ optionsJSON: options as never }).catch(
    () => Promise.reject(new InputError(t.noPasskey)),
  );
  await api.post("/users/me/passkeys", {
    body: { name: values.text("name"), credential: credential as never },
  });
}

export function Passkeys(): VNode {
  return (
    <Card title={t.passkeys}>
      <p>{t.passkeysAbout}</p>
      <Loaded from={useAll("/users/me/passkeys")}>
        {(all) => (
          <Rows>
            {all.map(({ id, name, createdAt }) => (
              <Row
                key={id}
                title={name}
                aside={
                  <DialogButton
                    title={common.remove}
                    kind="danger"
                    onSubmit={() =>
                      api.delete("/users/me/passkeys/{id}", { path: { id } })
                    }
                  >
                    <p>{name}</p>
                  </DialogButton>
                }
              >
                {day(createdAt)}
              </Row>
            ))}
          </Rows>
        )}
      </Loaded>
      <DialogButton title={t.addPasskey} onSubmit={add} explain={explain}>
        <Field name="name" label={t.deviceName} />
        <Proof />
      </DialogButton>
    </Card>
  );
}
