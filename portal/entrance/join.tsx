/** Joining by a mailed invitation, or by a printed code. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { type Answer, api } from "../api/api.ts";
import { beginSession, isLoggedIn } from "../api/session.ts";
import { Field } from "../ui/fields.tsx";
import { PrivacyHint } from "../ui/firm.tsx";
import { Form, type Values } from "../ui/form.tsx";
import { Loading } from "../ui/loaded.tsx";
import { Problem } from "../ui/problem.tsx";
import { arriveIn } from "./arrive.ts";
import { WAITING_CODE } from "./login.tsx";
import { Done, Door, fromLink, here, Name, NewPassword } from "./parts.tsx";
import { explain, t } from "./words.ts";

type Invitation = Answer<"post", "/auth/show-invitation">;

export default function Join(): VNode {
  const token = fromLink("token");
  return token ? <ByInvitation token={token} /> : <ByCode />;
}

function ByInvitation({ token }: { token: string }): VNode {
  // Read once and kept here, because an accepted invitation can't be shown again.
  const [invitation, setInvitation] = useState<Invitation>();
  const [error, setError] = useState<Error>();
  useEffect(() => {
    api.post("/auth/show-invitation", { body: { token } }).then(setInvitation, setError);
  }, [token]);
  return (
    <Door title={t.invitation} below={error && <a href="/app/">{t.logIn}</a>}>
      {invitation && <Accept token={token} invitation={invitation} />}
      {!invitation && (error ? <Problem error={error} explain={explain} /> : <Loading />)}
    </Door>
  );
}

function Accept(props: { token: string; invitation: Invitation }): VNode {
  const { token, invitation } = props;
  const { email, hasAccount, unitName, buildingName } = invitation;
  const { route } = useLocation();
  const [accepted, setAccepted] = useState<Answer<"post", "/auth/accept-invitation">>();

  async function accept({ text, exact }: Values): Promise<void> {
    const password = exact("password");
    const account = hasAccount
      ? {}
      : { displayName: text("displayName"), password, ...here() };
    // If only the login below has failed, the invitation is used up.
    const done =
      accepted ??
      (await api.post("/auth/accept-invitation", { body: { token, ...account } }));
    setAccepted(done);
    if (hasAccount) return;
    beginSession(await api.post("/auth/login", { body: { email, password } }));
    if (done.status !== "upcoming") await arriveIn(done.buildingId);
    route("/app/", true);
  }

  if (accepted && hasAccount) return <Done text={t.joined({ house: buildingName })} />;
  return (
    <Form submit={t.accept} onSubmit={accept} explain={explain}>
      <p>
        {unitName === null
          ? t.invitedToWork({ house: buildingName })
          : t.invitedToLive({ unit: unitName, house: buildingName })}
      </p>
      <Field
        name="email"
        label={t.email}
        initial={email}
        readOnly
        autocomplete="username"
      />
      {!hasAccount && <Name initial={invitation.name ?? undefined} />}
      {!hasAccount && <NewPassword />}
      {!hasAccount && <PrivacyHint />}
    </Form>
  );
}

const OtherWays = (): VNode => (
  <div class="d-flex flex-wrap justify-content-between gap-3">
    <a href="/app/claim">{t.noCode}</a>
    <a href="/app/">{t.later}</a>
  </div>
);

function ByCode(): VNode {
  const { route } = useLocation();
  const [initial] = useState(() => {
    const waiting = localStorage.getItem(WAITING_CODE) ?? "";
    if (isLoggedIn()) localStorage.removeItem(WAITING_CODE);
    return fromLink("code") || waiting;
  });

  async function join({ text, has }: Values): Promise<void> {
    const code = text("code");
    if (!isLoggedIn()) {
      localStorage.setItem(WAITING_CODE, code);
      return route(has("known") ? "/app/login" : "/app/register");
    }
    const { buildingId, status } = await api.post("/residencies", { body: { code } });
    if (status === "verified") await arriveIn(buildingId);
    route("/app/", true);
  }

  return (
    <Door title={t.join} below={isLoggedIn() && <OtherWays />}>
      <Form
        submit={isLoggedIn() ? t.join : t.register}
        onSubmit={join}
        explain={explain}
        beside={
          !isLoggedIn() && (
            <button type="submit" name="known" class="btn btn-secondary">
              {t.haveAccount}
            </button>
          )
        }
      >
        <Field
          name="code"
          label={t.code}
          help={t.codeHelp}
          initial={initial}
          autocomplete="off"
          autocapitalize="characters"
        />
      </Form>
    </Door>
  );
}
