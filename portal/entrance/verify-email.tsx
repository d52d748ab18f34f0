import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { MailedLink } from "./mailed-link.tsx";
import { t } from "./words.ts";

async function verify(token: string): Promise<string> {
  await api.post("/auth/verify-email", { body: { token } });
  return t.verified;
}

export default function VerifyEmail(): VNode {
  return <MailedLink title={t.yourAddress} submit={t.confirm} redeemToken={verify} />;
}
