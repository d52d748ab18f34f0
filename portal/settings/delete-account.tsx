/** The dialog that deletes the user's own account. It asks for the password or a passkey if the server demands it. */
import { KeyRound } from "lucide-preact";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { ApiError } from "../api/problem.ts";
import { sendLastRequest } from "../api/session.ts";
import { canUsePasskeys, signWithPasskey } from "../entrance/passkeys.ts";
import { t as entrance } from "../entrance/words.ts";
import { clearBrowser } from "../shell/log-out.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { InputError } from "../ui/problem.tsx";
import { showToast } from "../ui/toast.tsx";
import { ReauthenticationFields, readCredentials } from "./reauthentication.tsx";
import { explain, t } from "./words.ts";

export function DeleteAccount(): VNode {
  const { me } = usePerson();
  const [step, setStep] = useState<"start" | "confirm" | "confirmed">("start");

  async function deleteAccount(values: FormValues): Promise<void> {
    if (values.text("email").toLowerCase() !== me.email)
      throw new InputError(t.otherAddress);
    if (step === "confirm") {
      await api.post("/auth/confirm", { body: readCredentials(values) });
      setStep("start");
    }
    try {
      await sendLastRequest("deletion_sent", () => api.delete("/users/me"));
    } catch (error) {
      if (error instanceof ApiError && error.code === "CONFIRMATION_NEEDED")
        setStep("confirm");
      throw error;
    }
    clearBrowser();
    showToast(t.deleted);
  }

  return (
    <DialogButton
      title={t.deleteAccount}
      kind="danger"
      onSubmit={deleteAccount}
      explain={explain}
    >
      <p>{t.deleteWarning({ hasFees: installed.billing })}</p>
      <p>{t.deleteKeeps({ hasFees: installed.billing })}</p>
      <Field name="email" label={t.typeAddress} type="email" autocomplete="off" />
      {step === "confirm" && <ProofFields onConfirmed={() => setStep("confirmed")} />}
      {step === "confirmed" && <p role="status">{t.sessionConfirmed}</p>}
    </DialogButton>
  );
}

function ProofFields({ onConfirmed }: { onConfirmed: () => void }): VNode {
  const hasPasskey = !!useAllPages("/users/me/passkeys").data?.length;
  async function confirmWithPasskey(): Promise<void> {
    await api.post("/auth/confirm", { body: { credential: await signWithPasskey() } });
    onConfirmed();
  }
  return (
    <>
      <ReauthenticationFields />
      {hasPasskey && canUsePasskeys() && (
        <ActionButton class="mb-3" onClick={confirmWithPasskey} explain={explain}>
          <KeyRound aria-hidden="true" /> {entrance.passkey}
        </ActionButton>
      )}
    </>
  );
}
