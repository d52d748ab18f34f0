import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { Field } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { MailedLink } from "./mailed-link.tsx";
import {
  getBrowserSettings,
  NameField,
  NewPasswordField,
  readUrlFragment,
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

/** Returns the address in the link's token, so that a password manager can store it with the password. */
function readAddress(): string | undefined {
  try {
    const [, claims = ""] = readUrlFragment("token").split(".");
    const bytes = atob(claims.replaceAll("-", "+").replaceAll("_", "/"));
    return JSON.parse(
      new TextDecoder().decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0))),
    ).email;
  } catch {
    return undefined;
  }
}

export default function VerifyEmail(): VNode {
  return (
    <MailedLink title={t.yourAccount} submit={t.confirm} redeemToken={verify}>
      <Field
        name="email"
        label={t.email}
        initial={readAddress()}
        readOnly
        autocomplete="username"
      />
      <NameField />
      <NewPasswordField />
    </MailedLink>
  );
}
