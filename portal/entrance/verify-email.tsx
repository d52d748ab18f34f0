import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { Field } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { MailedLink } from "./mailed-link.tsx";
import {
  getBrowserSettings,
  NameField,
  NewPasswordField,
  readTokenClaims,
} from "./parts.tsx";
import { t } from "./words.ts";

/** The password and the profile are always sent, because a stranger may have registered the address. */
async function verify(token: string, { text, rawText }: FormValues): Promise<string> {
  const account = { displayName: text("displayName"), password: rawText("password") };
  await api.post("/auth/verify-email", {
    body: { token, ...account, ...getBrowserSettings() },
  });
  return t.verified;
}

export default function VerifyEmail(): VNode {
  return (
    <MailedLink title={t.yourAccount} submit={t.confirm} redeemToken={verify}>
      {/* The address is shown so that a password manager can store it with the password. */}
      <Field
        name="email"
        label={t.email}
        initial={readTokenClaims().email}
        readOnly
        autocomplete="username"
      />
      <NameField />
      <NewPasswordField />
    </MailedLink>
  );
}
