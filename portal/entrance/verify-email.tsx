import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { api } from "../api/api.ts";
import { pause } from "../api/pause.ts";
import { ApiError } from "../api/problem.ts";
import { Form, type FormValues } from "../ui/form.tsx";
import { Loading } from "../ui/loaded.tsx";
import { MailedLink } from "./mailed-link.tsx";
import {
  getBrowserSettings,
  NameField,
  NewPasswordField,
  readTokenClaims,
  readUrlFragment,
  UsernameField,
} from "./parts.tsx";
import { register } from "./register.tsx";
import { explain, t } from "./words.ts";

type LinkState = "unchecked" | "usable" | "used" | "expired";

const STATES_BY_ERROR: Readonly<Record<string, LinkState>> = {
  EMAIL_ALREADY_VERIFIED: "used",
  VERIFICATION_TOKEN_EXPIRED: "expired",
  VERIFICATION_TOKEN_INVALID: "expired",
};
/** After this time without a response to the link's check, the form is shown. */
const CHECK_TIMEOUT_MS = 5_000;

/** Any other error, such as a lost connection, says nothing about the link. */
const toLinkState = (error: unknown): LinkState =>
  (error instanceof ApiError && STATES_BY_ERROR[error.code]) || "usable";

export default function VerifyEmail(): VNode {
  const [state, setState] = useState<LinkState>("unchecked");
  const { email } = readTokenClaims();
  useEffect(() => {
    const body = { token: readUrlFragment("token") };
    void Promise.race([
      api.post("/auth/check-verification", { body }),
      pause(CHECK_TIMEOUT_MS),
    ])
      .then(() => "usable" as const, toLinkState)
      .then(setState);
  }, []);

  /** The profile is always sent, because a stranger may have registered the address. */
  async function verify(token: string, { text, rawText }: FormValues): Promise<string> {
    const account = { displayName: text("displayName"), password: rawText("password") };
    try {
      await api.post("/auth/verify-email", {
        body: { token, ...account, ...getBrowserSettings() },
      });
    } catch (error) {
      setState(toLinkState(error));
      throw error;
    }
    return t.verified;
  }

  const replacement = {
    unchecked: <Loading />,
    usable: undefined,
    used: <UsedLink />,
    expired: <ExpiredLink email={email} />,
  }[state];
  return (
    <MailedLink
      title={t.yourAccount}
      submit={t.confirm}
      redeemToken={verify}
      replacement={replacement}
    >
      <UsernameField email={email} />
      <NameField />
      <NewPasswordField />
    </MailedLink>
  );
}

const UsedLink = (): VNode => (
  <>
    <p role="status">{t.linkUsed}</p>
    <div class="d-flex flex-wrap align-items-center gap-3">
      <a class="btn btn-primary" href="/app/login">
        {t.logIn}
      </a>
      <a href="/app/forgot-password">{t.forgot}</a>
    </div>
  </>
);

/** Registering the address again sends a new link. */
function ExpiredLink({ email }: { email: string | undefined }): VNode {
  const [sentTo, setSentTo] = useState("");
  return (
    <>
      <p role="status">{sentTo ? t.openMail({ to: sentTo }) : t.linkExpired}</p>
      {!sentTo && (
        <Form
          submit={t.sendLink}
          onSubmit={(values) => register(values).then(setSentTo)}
          explain={explain}
        >
          <UsernameField email={email} />
        </Form>
      )}
    </>
  );
}
