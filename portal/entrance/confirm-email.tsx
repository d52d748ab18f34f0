import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api } from "../api/api.ts";
import { ApiError } from "../api/problem.ts";
import Login from "./login.tsx";
import { MailedLink } from "./mailed-link.tsx";
import { t } from "./words.ts";

/** Confirms a change of address. If a user has asked for the change, it needs the login of that user's account. */
export default function ConfirmEmail(): VNode {
  const [needsLogin, setNeedsLogin] = useState(false);
  async function confirm(token: string): Promise<string> {
    try {
      const { waitingFor } = await api.post("/auth/confirm-email", { body: { token } });
      if (waitingFor === null) return t.addressChanged;
      return waitingFor === "old" ? t.openOld : t.openNew;
    } catch (error) {
      setNeedsLogin(error instanceof ApiError && error.code === "OWNER_LOGIN_NEEDED");
      throw error;
    }
  }
  return needsLogin ? (
    <Login reason={t.logInToConfirm} onDone={() => setNeedsLogin(false)} />
  ) : (
    <MailedLink title={t.newAddress} submit={t.confirm} redeemToken={confirm} />
  );
}
