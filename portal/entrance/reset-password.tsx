import type { VNode } from "preact";
import { api } from "../api/api.ts";
import type { Values } from "../ui/form.tsx";
import { MailedLink } from "./mailed-link.tsx";
import { NewPassword } from "./parts.tsx";
import { t } from "./words.ts";

async function reset(token: string, { exact }: Values): Promise<string> {
  await api.post("/auth/reset-password", {
    body: { token, password: exact("password") },
  });
  return t.passwordSet;
}

export default function ResetPassword(): VNode {
  return (
    <MailedLink title={t.choosePassword} submit={t.setPassword} use={reset}>
      <NewPassword />
    </MailedLink>
  );
}
