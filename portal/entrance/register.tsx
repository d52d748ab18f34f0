import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api } from "../api/api.ts";
import { PrivacyHint } from "../ui/firm.tsx";
import { Form, type Values } from "../ui/form.tsx";
import { Done, Door, Email, here, Name, NewPassword } from "./parts.tsx";
import { explain, t } from "./words.ts";

export default function Register(): VNode {
  const [sentTo, setSentTo] = useState("");
  async function register({ text, exact }: Values): Promise<void> {
    const person = { email: text("email"), displayName: text("displayName") };
    await api.post("/auth/register", {
      body: { ...person, password: exact("password"), ...here() },
    });
    setSentTo(person.email);
  }
  return (
    <Door title={t.register} below={!sentTo && <a href="/app/login">{t.haveAccount}</a>}>
      {sentTo ? (
        <Done text={t.openMail({ to: sentTo })} />
      ) : (
        <Form draft="register" submit={t.register} onSubmit={register} explain={explain}>
          <Name />
          <Email />
          <NewPassword />
          <PrivacyHint />
        </Form>
      )}
    </Door>
  );
}
