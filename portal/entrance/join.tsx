/** The view in which a person joins a building, with an emailed invitation or with a printed code. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type ResponseBody } from "../api/api.ts";
import { beginSession, isLoggedIn } from "../api/session.ts";
import { Field } from "../ui/fields.tsx";
import { PrivacyHint } from "../ui/firm.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { Loading } from "../ui/loaded.tsx";
import { ErrorAlert } from "../ui/problem.tsx";
import { describeDevice } from "./device.ts";
import {
  EntrancePage,
  getBrowserSettings,
  NameField,
  NewPasswordField,
  readUrlFragment,
  SuccessMessage,
  UsernameField,
} from "./parts.tsx";
import { dropPendingCode, loadPendingCode, savePendingCode } from "./pending-code.ts";
import { waitForBuildingAccess } from "./wait-for-access.ts";
import { explain, t } from "./words.ts";

type Invitation = ResponseBody<"post", "/auth/show-invitation">;

export default function Join(): VNode {
  const token = readUrlFragment("token");
  return token ? <JoinByInvitation token={token} /> : <JoinByCode />;
}

function JoinByInvitation({ token }: { token: string }): VNode {
  // The invitation is loaded once and kept in the state, because the server doesn't return it any more after it was
  // accepted.
  const [invitation, setInvitation] = useState<Invitation>();
  const [error, setError] = useState<Error>();
  useEffect(() => {
    api.post("/auth/show-invitation", { body: { token } }).then(setInvitation, setError);
  }, [token]);
  return (
    <EntrancePage title={t.invitation} footer={error && <a href="/app/">{t.logIn}</a>}>
      {invitation && <AcceptForm token={token} invitation={invitation} />}
      {!invitation &&
        (error ? <ErrorAlert error={error} explain={explain} /> : <Loading />)}
    </EntrancePage>
  );
}

function AcceptForm(props: { token: string; invitation: Invitation }): VNode {
  const { token, invitation } = props;
  const { email, hasAccount, unitName, buildingName } = invitation;
  const { route } = useLocation();
  const [savedAcceptance, setSavedAcceptance] =
    useState<ResponseBody<"post", "/auth/accept-invitation">>();

  async function accept({ text, rawText }: FormValues): Promise<void> {
    const password = rawText("password");
    const account = hasAccount
      ? {}
      : { displayName: text("displayName"), password, ...getBrowserSettings() };
    // An invitation can be accepted only once. If the user tries again because the login below failed, reuse the
    // earlier result.
    const acceptance =
      savedAcceptance ??
      (await api.post("/auth/accept-invitation", { body: { token, ...account } }));
    setSavedAcceptance(acceptance);
    if (hasAccount) return;
    beginSession(
      await api.post("/auth/login", {
        body: { email, password, device: describeDevice() },
      }),
    );
    if (acceptance.status !== "upcoming")
      await waitForBuildingAccess(acceptance.buildingId);
    route("/app/", true);
  }

  if (invitation.isAccepted) return <SuccessMessage text={t.alreadyAccepted} />;
  if (savedAcceptance && hasAccount)
    return <SuccessMessage text={t.joined({ house: buildingName })} />;
  return (
    <Form submit={t.accept} onSubmit={accept} explain={explain}>
      <p>
        {unitName === null
          ? t.invitedToWork({ house: buildingName })
          : t.invitedToLive({ unit: unitName, house: buildingName })}
      </p>
      <UsernameField email={email} />
      {!hasAccount && <NameField initial={invitation.name ?? undefined} />}
      {!hasAccount && <NewPasswordField />}
      {!hasAccount && <PrivacyHint />}
    </Form>
  );
}

const AlternativeLinks = (): VNode => (
  <div class="d-flex flex-wrap justify-content-between gap-3">
    <a href="/app/claim">{t.noCode}</a>
    <a href="/app/">{t.later}</a>
  </div>
);

function JoinByCode(): VNode {
  const { route } = useLocation();
  const [initialCode] = useState(() => {
    const pendingCode = loadPendingCode();
    if (isLoggedIn()) dropPendingCode();
    return readUrlFragment("code") || pendingCode;
  });

  async function join({ text, has }: FormValues): Promise<void> {
    const code = text("code");
    if (!isLoggedIn()) {
      savePendingCode(code);
      return route(has("known") ? "/app/login" : "/app/register");
    }
    const { buildingId, status } = await api.post("/residencies", { body: { code } });
    if (status === "verified") await waitForBuildingAccess(buildingId);
    route("/app/", true);
  }

  return (
    <EntrancePage title={t.join} footer={isLoggedIn() && <AlternativeLinks />}>
      <Form
        submit={isLoggedIn() ? t.join : t.register}
        onSubmit={join}
        explain={explain}
        extraButtons={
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
          initial={initialCode}
          autocomplete="off"
          autocapitalize="characters"
        />
      </Form>
    </EntrancePage>
  );
}
