import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { MailedLink } from "./mailed-link.tsx";
import { t } from "./words.ts";

async function confirm(token: string): Promise<string> {
  const { waitingFor } = await api.post("/auth/confirm-email", { body: { token } });
  if (waitingFor === null) return t.addressChanged;
  return waitingFor === "old" ? t.openOld : t.openNew;
}

export default function ConfirmEmail(): VNode {
  return <MailedLink title={t.newAddress} submit={t.confirm} redeemToken={confirm} />;
}
