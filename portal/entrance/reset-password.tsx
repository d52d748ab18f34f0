import type { VNode } from "preact";
import { api } from "../api/api.ts";
import type { FormValues } from "../ui/form.tsx";
import { NameField, readTokenClaims } from "./parts.tsx";
import { PasswordLink } from "./password-link.tsx";
import { t } from "./words.ts";

const reset = (token: string, { optional, rawText }: FormValues): Promise<unknown> =>
  api.post("/auth/reset-password", {
    body: { token, password: rawText("password"), displayName: optional("displayName") },
  });

async function sendNewLink({ text }: FormValues): Promise<string> {
  await api.post("/auth/forgot-password", { body: { email: text("email") } });
  return t.resetSent;
}

export default function ResetPassword(): VNode {
  return (
    <PasswordLink
      title={t.choosePassword}
      submit={t.setPassword}
      checkPath="/auth/check-reset"
      savePassword={reset}
      successText={t.passwordSet}
      sendNewLink={sendNewLink}
    >
      {readTokenClaims().first && <NameField />}
    </PasswordLink>
  );
}
