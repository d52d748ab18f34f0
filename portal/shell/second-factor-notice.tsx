/** Tells a manager or administrator what to do if their role has no effect, because it requires a second factor. */
import type { VNode } from "preact";
import type { User } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { endSession, logOutOnServer } from "../api/session.ts";
import { ActionButton } from "../ui/button.tsx";
import { t } from "./words.ts";

type MissingStep = "setup" | "login";

export function useMissingStep({ roles }: User): MissingStep | undefined {
  const enabled = roles.some(({ role }) =>
    ["admin", "observer", "manager"].includes(role),
  );
  const { data } = useApi("/users/me/second-factor", {}, { enabled });
  if (!data?.required) return undefined;
  if (!data.enabled) return "setup";
  return data.needsLogin ? "login" : undefined;
}

/** The drafts and the URL are kept, because the same user logs in again. */
const logInAgain = (): Promise<void> => logOutOnServer().then(() => endSession());

export const SecondFactorNotice = ({ step }: { step: MissingStep }): VNode => (
  <div class="alert alert-warning d-print-none" role="status">
    <p>{step === "login" ? t.needsCodeLogin : t.needsSecondFactor}</p>
    {step === "login" ? (
      <ActionButton kind="primary" onClick={logInAgain}>
        {t.logInAgain}
      </ActionButton>
    ) : (
      <a class="btn btn-primary" href="/app/settings/security">
        {t.setUpSecondFactor}
      </a>
    )}
  </div>
);
