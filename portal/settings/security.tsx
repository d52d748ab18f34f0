import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { endSession } from "../api/session.ts";
import { NewPasswordField, UsernameField } from "../entrance/parts.tsx";
import { formatDateTime } from "../language/format.ts";
import { clearBrowser } from "../shell/log-out.ts";
import { usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { Card } from "../ui/page.tsx";
import { SettingsPage } from "./frame.tsx";
import { Passkeys } from "./passkeys.tsx";
import { keepingPush } from "./push.ts";
import {
  CurrentPassword,
  ReauthenticationFields,
  readCredentials,
} from "./reauthentication.tsx";
import { SecondFactor } from "./second-factor.tsx";
import { WaysIn } from "./ways-in.tsx";
import { explain, t } from "./words.ts";

async function changePassword({ rawText }: FormValues): Promise<void> {
  const body = {
    currentPassword: rawText("currentPassword"),
    newPassword: rawText("password"),
  };
  await api.post("/auth/change-password", { body });
  endSession("password_changed");
}

async function changeEmail(values: FormValues): Promise<void> {
  await api.post("/users/me/email", {
    body: { email: values.text("email"), ...readCredentials(values) },
  });
}

async function logOutEverywhere(): Promise<void> {
  await api.post("/auth/logout-all");
  keepingPush(clearBrowser);
}

export default function Security(): VNode {
  const { email, pendingEmailChange: change } = usePerson().me;
  return (
    <SettingsPage>
      <Card title={t.login}>
        <p>{email}</p>
        <div role="status">
          {change && (
            <p class="alert alert-info">
              {t.pendingEmail({
                email: change.email,
                oldEmail: email,
                confirmed: change.confirmed[0] ?? "none",
                until: formatDateTime(change.expiresAt),
              })}
            </p>
          )}
        </div>
        <div class="d-flex flex-wrap gap-2">
          <DialogButton
            title={t.changePassword}
            onSubmit={changePassword}
            explain={explain}
          >
            <UsernameField email={email} />
            <CurrentPassword />
            <NewPasswordField />
          </DialogButton>
          <DialogButton title={t.changeEmail} onSubmit={changeEmail} explain={explain}>
            <p>{t.twoLinks}</p>
            <Field name="email" label={t.newEmail} type="email" />
            <ReauthenticationFields />
          </DialogButton>
          <DialogButton title={t.logOutEverywhere} onSubmit={logOutEverywhere} />
        </div>
      </Card>
      <SecondFactor />
      <Passkeys />
      <WaysIn />
    </SettingsPage>
  );
}
