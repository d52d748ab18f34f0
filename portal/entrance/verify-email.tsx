import type { VNode } from "preact";
import { api } from "../api/api.ts";
import type { FormValues } from "../ui/form.tsx";
import { getBrowserSettings, NameField } from "./parts.tsx";
import { PasswordLink } from "./password-link.tsx";
import { register } from "./register.tsx";
import { t } from "./words.ts";

/** The profile is always sent, because a stranger may have registered the address. */
function verify(token: string, { text, rawText }: FormValues): Promise<unknown> {
  const account = { displayName: text("displayName"), password: rawText("password") };
  return api.post("/auth/verify-email", {
    body: { token, ...account, ...getBrowserSettings() },
  });
}

export default function VerifyEmail(): VNode {
  return (
    <PasswordLink
      title={t.yourAccount}
      submit={t.confirm}
      checkPath="/auth/check-verification"
      savePassword={verify}
      successText={t.verified}
      // Registering the address again sends a new link.
      sendNewLink={async (values) => t.openMail({ to: await register(values) })}
    >
      <NameField />
    </PasswordLink>
  );
}
