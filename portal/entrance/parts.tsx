import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { LANGUAGES, language, locale } from "../language/language.ts";
import { setLocale } from "../language/texts.ts";
import { Field } from "../ui/fields.tsx";
import { SITE_NAME } from "../ui/firm.tsx";
import { Card, Page } from "../ui/page.tsx";
import { isObviousPassword } from "./obvious-password.ts";
import { t } from "./words.ts";

/** Reads a token or code from the URL's fragment. Links carry them there so that they don't appear in server logs. */
export const readUrlFragment = (name: "token" | "code"): string =>
  new URLSearchParams(location.hash.slice(1)).get(name) ?? "";

/** Returns what the link's token says about the account, without checking its signature. */
export function readTokenClaims(): { email?: string; first?: boolean } {
  try {
    const [, claims = ""] = readUrlFragment("token").split(".");
    const bytes = atob(claims.replaceAll("-", "+").replaceAll("_", "/"));
    const json = new TextDecoder().decode(
      Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)),
    );
    return JSON.parse(json) ?? {};
  } catch {
    return {};
  }
}

/** Returns the browser's language and time zone, which become the settings of a new account. */
export const getBrowserSettings = (): { locale: string; timeZone: string } => ({
  locale: locale(),
  timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
});

/** The layout of the views that need no login: a card, with a language switcher below it. */
export const EntrancePage = (props: {
  title: string;
  footer?: ComponentChildren;
  children: ComponentChildren;
}): VNode => (
  <Page title={props.title}>
    <Card>{props.children}</Card>
    {props.footer}
    <div class="d-flex flex-wrap justify-content-center gap-1 mt-3">
      {Object.entries(LANGUAGES).map(([code, name]) => (
        <button
          key={code}
          type="button"
          lang={code}
          class={`btn btn-sm btn-secondary ${code === language() ? "active" : ""}`}
          aria-pressed={code === language()}
          onClick={() => setLocale(code)}
        >
          {name}
        </button>
      ))}
    </div>
  </Page>
);

/** Confirms that a step such as registering has succeeded, and links to the portal's start page. */
export const SuccessMessage = ({ text }: { text: string }): VNode => (
  <>
    <p role="status">{text}</p>
    <a class="btn btn-primary" href="/app/">
      {t.goOn}
    </a>
  </>
);

export const IncompleteLinkAlert = (): VNode => (
  <p class="alert alert-danger mb-0" role="alert">
    {t.incomplete}
  </p>
);

export const EmailField = ({ initial }: { initial?: string | undefined }): VNode => (
  <Field
    name="email"
    label={t.email}
    type="email"
    initial={initial}
    autocomplete="username"
  />
);

/**
 * Shows the account's address, so that a password manager can store it with a new password. If the address is unknown,
 * the user can type it.
 */
export const UsernameField = ({ email }: { email: string | undefined }): VNode => (
  <Field
    name="email"
    label={t.email}
    type="email"
    initial={email}
    readOnly={Boolean(email)}
    autocomplete="username"
  />
);

export function NewPasswordField(): VNode {
  const [isObvious, setObvious] = useState(false);
  return (
    <>
      <Field
        name="password"
        label={t.newPassword}
        help={t.passwordHelp}
        type="password"
        autocomplete="new-password"
        minLength={12}
        maxLength={128}
        onInput={({ currentTarget: { value } }) =>
          setObvious(value.length >= 12 && isObviousPassword(value, SITE_NAME))
        }
      />
      <div aria-live="polite">
        {isObvious && <p class="alert alert-warning">{t.obviousPassword}</p>}
      </div>
    </>
  );
}

export const NameField = ({ initial }: { initial?: string | undefined }): VNode => (
  <Field name="displayName" label={t.name} initial={initial} autocomplete="name" />
);
