/** The view for an e-mailed link with which the user chooses a password. It ends with the login. */
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { api } from "../api/api.ts";
import { pause } from "../api/pause.ts";
import { ApiError } from "../api/problem.ts";
import { Form, type FormValues } from "../ui/form.tsx";
import { Loading } from "../ui/loaded.tsx";
import Login from "./login.tsx";
import { MailedLink, useReloadForNewLink } from "./mailed-link.tsx";
import {
  NewPasswordField,
  readTokenClaims,
  readUrlFragment,
  UsernameField,
} from "./parts.tsx";
import { explain, t } from "./words.ts";

interface Props {
  title: string;
  submit: string;
  /** The route that checks the token without using it up. */
  checkPath: "/auth/check-verification" | "/auth/check-reset";
  savePassword: (token: string, values: FormValues) => Promise<unknown>;
  successText: string;
  /** Asks for a new link to the form's address, and returns the message to show. */
  sendNewLink: (values: FormValues) => Promise<string>;
  children?: ComponentChildren;
}

type LinkState = "unchecked" | "usable" | "done" | "used" | "invalid";

/** After this time without a response to the link's check, the form is shown. */
const CHECK_TIMEOUT_MS = 5_000;

/** Any other error, such as a lost connection, says nothing about the link. */
function toLinkState(error: unknown): LinkState {
  const code = error instanceof ApiError ? error.code : "";
  if (code === "EMAIL_ALREADY_VERIFIED") return "used";
  return /^(VERIFICATION|RESET)_TOKEN_/.test(code) ? "invalid" : "usable";
}

export function PasswordLink(props: Props): VNode {
  const [state, setState] = useState<LinkState>("unchecked");
  const { email } = readTokenClaims();
  useReloadForNewLink();
  useEffect(() => {
    const body = { token: readUrlFragment("token") };
    void Promise.race([api.post(props.checkPath, { body }), pause(CHECK_TIMEOUT_MS)])
      .then(() => "usable" as const, toLinkState)
      .then(setState);
  }, []);

  async function redeemToken(token: string, values: FormValues): Promise<string> {
    try {
      await props.savePassword(token, values);
    } catch (error) {
      setState(toLinkState(error));
      throw error;
    }
    setState("done");
    return props.successText;
  }

  if (state === "done" || state === "used")
    return (
      <Login
        email={email ?? ""}
        reason={state === "done" ? props.successText : t.linkUsed}
      />
    );
  const replacement = {
    unchecked: <Loading />,
    usable: undefined,
    invalid: <InvalidLink email={email} sendNewLink={props.sendNewLink} />,
  }[state];
  return (
    <MailedLink
      title={props.title}
      submit={props.submit}
      redeemToken={redeemToken}
      replacement={replacement}
    >
      {email && <UsernameField email={email} />}
      {props.children}
      <NewPasswordField />
    </MailedLink>
  );
}

function InvalidLink(
  props: Pick<Props, "sendNewLink"> & { email: string | undefined },
): VNode {
  const [sentText, setSentText] = useState("");
  return (
    <>
      <p role="status">{sentText || t.linkExpired}</p>
      {!sentText && (
        <Form
          submit={t.sendLink}
          onSubmit={(values) => props.sendNewLink(values).then(setSentText)}
          explain={explain}
          extraButtons={
            <a class="btn btn-secondary" href="/app/login">
              {t.logIn}
            </a>
          }
        >
          <UsernameField email={props.email} />
        </Form>
      )}
    </>
  );
}
