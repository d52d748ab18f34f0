import { startRegistration } from "@simplewebauthn/browser";
import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { canUsePasskeys } from "../entrance/passkeys.ts";
import { formatDay } from "../language/format.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card } from "../ui/page.tsx";
import { InputError } from "../ui/problem.tsx";
import { ReauthenticationFields, readCredentials } from "./reauthentication.tsx";
import { RemovableList } from "./removable-list.tsx";
import { explain, t } from "./words.ts";

async function addPasskey(values: FormValues): Promise<void> {
  const { options } = await api.post("/users/me/passkeys/options", {
    body: readCredentials(values),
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
      <WhenLoaded query={useAllPages("/users/me/passkeys")}>
        {(passkeys) => (
          <RemovableList
            items={passkeys.map(({ id, name, createdAt }) => ({
              id,
              title: name,
              details: formatDay(createdAt),
              remove: () => api.delete("/users/me/passkeys/{id}", { path: { id } }),
            }))}
          />
        )}
      </WhenLoaded>
      {canUsePasskeys() ? (
        <DialogButton title={t.addPasskey} onSubmit={addPasskey} explain={explain}>
          <Field name="name" label={t.deviceName} />
          <ReauthenticationFields />
        </DialogButton>
      ) : (
        <p class="text-body-secondary mb-0">{t.passkeysUnavailable}</p>
      )}
    </Card>
  );
}
