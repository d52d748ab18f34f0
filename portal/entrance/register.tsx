import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api } from "../api/api.ts";
import { PrivacyHint } from "../ui/firm.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import {
  EmailField,
  EntrancePage,
  getBrowserSettings,
  NameField,
  NewPasswordField,
  SuccessMessage,
} from "./parts.tsx";
import { explain, t } from "./words.ts";

export default function Register(): VNode {
  const [sentTo, setSentTo] = useState("");
  async function register({ text, rawText }: FormValues): Promise<void> {
    const person = { email: text("email"), displayName: text("displayName") };
    await api.post("/auth/register", {
      body: { ...person, password: rawText("password"), ...getBrowserSettings() },
    });
    setSentTo(person.email);
  }
  return (
    <EntrancePage
      title={t.register}
      footer={!sentTo && <a href="/app/login">{t.haveAccount}</a>}
    >
      {sentTo ? (
        <SuccessMessage text={t.openMail({ to: sentTo })} />
      ) : (
        <Form draft="register" submit={t.register} onSubmit={register} explain={explain}>
          <NameField />
          <EmailField />
          <NewPasswordField />
          <PrivacyHint />
        </Form>
      )}
    </EntrancePage>
  );
}
