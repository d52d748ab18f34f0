import { KeyRound } from "lucide-preact";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Tokens } from "../api/api.ts";
import { ApiError } from "../api/problem.ts";
import { beginSession, getEndReason } from "../api/session.ts";
import { EventLink, isOperator, useDemoLogins } from "../demo/demo.tsx";
import { ActionButton } from "../ui/button.tsx";
import { Field } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { Card } from "../ui/page.tsx";
import { describeDevice } from "./device.ts";
import { EmailField, EntrancePage } from "./parts.tsx";
import { canUsePasskeys, signWithPasskey } from "./passkeys.ts";
import { loadPendingCode } from "./pending-code.ts";
import { demoRoles, explain, t } from "./words.ts";

interface Props {
  /** Says why the view that shows this form needs a login. */
  reason?: string;
  /** The address of the account whose password was just chosen, or an empty string if the link doesn't have it. */
  email?: string;
  /** If set, it is called after the login, and the user stays in the view. */
  onDone?: () => void;
}

function explainSessionEnd(): string | undefined {
  const reason = getEndReason();
  return reason
    ? t.sessionEnded({
        reason: reason.replace(/^(password|operator)_reset$/, "password_changed"),
      })
    : undefined;
}

export default function Login({
  reason = explainSessionEnd(),
  email,
  onDone,
}: Props): VNode {
  const { path, route } = useLocation();
  const [needsCode, setNeedsCode] = useState(false);
  useEffect(() => {
    if (needsCode)
      document.querySelector<HTMLElement>("[autocomplete=one-time-code]")?.focus();
  }, [needsCode]);

  function onLogin(tokens: Tokens): void {
    if (onDone) onDone();
    else if (loadPendingCode()) route("/app/join", true);
    else if (email !== undefined || path === "/app/login") route("/app/", true);
    beginSession(tokens);
  }

  async function logIn(values: FormValues): Promise<void> {
    const body = {
      email: values.text("email"),
      password: values.rawText("password"),
      code: values.optional("code"),
      device: describeDevice(),
    };
    try {
      onLogin(await api.post("/auth/login", { body }));
    } catch (error) {
      if (!(error instanceof ApiError && error.code === "SECOND_FACTOR_NEEDED"))
        throw error;
      setNeedsCode(true);
    }
  }

  const footer = (
    <>
      <p class="d-flex flex-wrap justify-content-between gap-2">
        <a href="/app/join">{t.haveCode}</a>
        <a href="/app/register">{t.register}</a>
      </p>
      <DemoLogins onLogin={onLogin} />
    </>
  );
  return (
    <EntrancePage title={t.logIn} footer={footer}>
      <Form
        draft="login"
        submit={t.logIn}
        onSubmit={logIn}
        explain={explain}
        extraButtons={
          canUsePasskeys() && (
            <ActionButton
              onClick={async () => onLogin(await logInWithPasskey())}
              explain={explain}
            >
              <KeyRound aria-hidden="true" /> {t.passkey}
            </ActionButton>
          )
        }
      >
        {reason && (
          <p class="alert alert-info" role="status">
            {reason}
          </p>
        )}
        <EmailField initial={email} />
        <Field
          name="password"
          label={t.password}
          type="password"
          autocomplete="current-password"
        />
        {needsCode && (
          <Field
            name="code"
            label={t.secondFactor}
            help={t.secondFactorHelp}
            autocomplete="one-time-code"
          />
        )}
        <p>
          <a href="/app/forgot-password">{t.forgot}</a>
        </p>
      </Form>
    </EntrancePage>
  );
}

const logInWithPasskey = async (): Promise<Tokens> =>
  api.post("/auth/passkey/login", {
    body: { credential: await signWithPasskey(), device: describeDevice() },
  });

function DemoLogins({ onLogin }: { onLogin: (tokens: Tokens) => void }): VNode | null {
  const logins = useDemoLogins().filter((login) => !isOperator(login));
  if (logins.length === 0) return null;
  return (
    <Card title={t.demo}>
      <div class="d-flex flex-wrap gap-2">
        {logins.map(({ role, ...body }) => (
          <ActionButton
            key={role}
            explain={explain}
            onClick={async () => onLogin(await api.post("/auth/login", { body }))}
          >
            {demoRoles[role] ?? role}
          </ActionButton>
        ))}
      </div>
      <EventLink />
    </Card>
  );
}
